// No letter of a message is lost to a missing label or to a limit.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>

#include "slack/features/alerts/mail/message.h"

namespace slack::alerts {
namespace {

std::string quoted_printable_of(std::string_view bytes) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string text;
  for (const unsigned char byte : bytes) text.append({'=', kDigits[byte >> 4], kDigits[byte & 15]});
  return text;
}

nlohmann::json fields_of_labelled(const std::string& charset, const std::string& bytes) {
  const std::string quoted = quoted_printable_of(bytes);
  return read_mail("Subject: =?" + charset + "?Q?" + quoted +
                   "?=\nContent-Type: text/plain; charset=" + charset +
                   "\nContent-Transfer-Encoding: quoted-printable\n\n" + quoted + '=')
      .value()
      .fields;
}

TEST(MailText, IsInItsStatedCharsetAndOtherwiseInUtf8) {
  const std::string russian = "Ошибка: диск полон";
  for (const auto& [charset, bytes, text] :
       std::vector<std::array<std::string, 3>>{{"us-ascii", russian, russian},
                                               {"ANSI_X3.4-1968", russian, russian},
                                               {"iso-8859-1", "Caf\xC3\xA9", "CafÃ©"},
                                               {"iso-8859-1", "5 \x80", "5 €"},
                                               {"us-ascii", "Caf\xE9 1", R"(Caf\xE9 1)"},
                                               {"utf-8", "Caf\xE9 1", R"(Caf\xE9 1)"},
                                               {"x-unknown", "Caf\xE9 1", R"(Caf\xE9 1)"},
                                               {"windows-1251", "\xC4\xE8\xF1\xEA", "Диск"},
                                               {"windows-1255", "\xF9\xEC", "של"},
                                               {"Shift_JIS", "\x93\xFA\x96\x7B", "日本"},
                                               {"ks_c_5601-1987", "\xC7\xD1", "한"},
                                               {"ISO-2022-JP", "\x1b$BF|K\\\x1b(B", "日本"}}) {
    const nlohmann::json fields = fields_of_labelled(charset, bytes);
    EXPECT_EQ(fields["subject"], text) << charset;
    EXPECT_EQ(fields["text"], text) << charset;
  }
}

TEST(MailText, ASubjectWithoutALabelIsUtf8) {
  const std::string rest = "\nContent-Type: text/plain; charset=cp1251\n\n\xC4\xE0";
  const MailMessage valid = read_mail("Subject: Диск" + rest).value();
  EXPECT_EQ(valid.fields["subject"], "Диск");
  EXPECT_FALSE(valid.has_other_bytes);
  const MailMessage other = read_mail("Subject: \xC4\xE8" + rest).value();
  EXPECT_EQ(other.fields["subject"], R"(\xC4\xE8)");
  EXPECT_EQ(other.fields["text"], "Да");
  EXPECT_TRUE(other.has_other_bytes);
}

TEST(MailText, NothingInvisibleHidesTheStateInASubject) {
  for (const char* message : {"From: a@b.test\rSubject: OK: Disk\r\rText", "Subject:\u00A0OK: Disk",
                              "Subject: \x1b[32mOK\x1b[0m: Disk"})
    EXPECT_EQ(read_mail(message).value().fields["subject"], "OK: Disk");
}

TEST(MailText, APartCanBeUtf16) {
  EXPECT_EQ(read_mail("Subject: a\nContent-Type: text/plain; charset=utf-16\n"
                      "Content-Transfer-Encoding: base64\n\nTwBLAA==")
                .value()
                .fields["text"],
            "OK");
}

TEST(MailText, ALongReportIsReadToItsEnd) {
  for (const char* line : {"03:10:00 copied\n", "  files: 1\n",
                           "copied a file with a rather long name to the tape\n"}) {
    std::string report = "Totals\n";
    for (int i = 0; i < 6000; ++i) report += line;
    report += "FAILED";
    for (const std::string& rest :
         {'\n' + report, "Content-Type: multipart/mixed; boundary=b\n\n--b\n\n" + report +
                             "\n--b\nContent-Type: image/png\n\nPNG\n--b--"})
      EXPECT_TRUE(read_mail("Subject: a\n" + rest).value().fields["text"] == report) << line;
  }
}

}  // namespace
}  // namespace slack::alerts
