// The formats that providers and calendars read.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "slack/features/paging/front/calendar_feed.h"
#include "slack/features/paging/providers/http.h"
#include "slack/features/paging/providers/twilio_callbacks.h"
#include "tests/support/places.h"

namespace slack::paging {
namespace {

// Twilio's library computed these signatures.
TEST(TwilioSignature, AcceptsTheRecordedRequestsAndNoAlteredOne) {
  std::ifstream file(tests::source_dir() + "/tests/slack/features/paging/twilio-signatures.jsonl");
  int cases = 0;
  for (std::string line; std::getline(file, line); ++cases) {
    const std::map<std::string, std::string> one = nlohmann::json::parse(line);
    const auto accepts = [&](const std::string& token, const std::string& url,
                             const std::string& body) {
      return has_twilio_signature(token, url, Form::parse(body).value(), one.at("signature"));
    };
    EXPECT_TRUE(accepts(one.at("token"), one.at("url"), one.at("body")));
    EXPECT_FALSE(accepts("another", one.at("url"), one.at("body")));
    EXPECT_FALSE(accepts(one.at("token"), one.at("url") + 'x', one.at("body")));
    EXPECT_FALSE(accepts(one.at("token"), one.at("url"), one.at("body") + "&More=1"));
  }
  EXPECT_EQ(cases, 2);
}

TEST(CalendarLine, EscapesTextAndFoldsBetweenCharacters) {
  EXPECT_EQ(calendar_line("SUMMARY", "a,b;c\\d\r\nEND:VEVENT"),
            "SUMMARY:a\\,b\\;c\\\\d\\nEND:VEVENT\r\n");
  EXPECT_EQ(calendar_line("SUMMARY", std::string(66, 'x') + "é"),
            "SUMMARY:" + std::string(66, 'x') + "\r\n é\r\n");
}

TEST(NotificationText, IsCutBetweenCharacters) {
  EXPECT_EQ(cut_to_bytes("ééé", 6), "ééé");
  EXPECT_EQ(cut_to_bytes("éééé", 6), "é...");
}

}  // namespace
}  // namespace slack::paging
