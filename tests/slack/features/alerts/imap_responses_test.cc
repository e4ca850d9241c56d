// Reads an IMAP server's responses in any order and case.
#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include "slack/base/text/ascii.h"
#include "slack/features/alerts/mail/responses.h"

namespace slack::alerts {
namespace {

TEST(ImapResponses, AreFoundAmongOthersAndNeverReadInPart) {
  std::mt19937 random(1);
  for (int i = 0; i < 100; ++i) {
    const auto number = static_cast<std::uint32_t>(random());
    std::vector<std::string> lines{"* " + std::to_string(number / 2) + " EXISTS", "* 3 RECENT",
                                   "* OK [UIDVALIDITY " + std::to_string(number) + "] * 9 EXISTS",
                                   R"(* NAMESPACE (("mail." ".")("#mh/" "/")) NIL (("" ".")))",
                                   "* CAPABILITY IMAP4rev1 XMOVE UIDPLUS"};
    std::ranges::shuffle(lines, random);
    std::string text;
    for (const std::string& line : lines) text.append(i % 2 == 0 ? line : to_lower(line)) += "\r\n";
    EXPECT_EQ(selected_folder(text).value().count, number / 2);
    EXPECT_EQ(personal_prefix(text), "mail.");
    EXPECT_TRUE(lacks_capability(text, "MOVE"));
    EXPECT_FALSE(lacks_capability(text, "UIDPLUS"));
    const auto cut = selected_folder(text.substr(0, random() % text.size()));
    EXPECT_TRUE(!cut || cut->validity == number);
  }
  EXPECT_EQ(personal_prefix(R"(* NAMESPACE NIL NIL (("shared." ".")))"), "");
}

}  // namespace
}  // namespace slack::alerts
