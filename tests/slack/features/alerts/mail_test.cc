// Reads e-mail messages as mail programs write them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/features/alerts/mail/message.h"

namespace slack::alerts {
namespace {

TEST(MailMessages, OrdinaryEncodingsGiveTheSameText) {
  for (const char* rest :
       {"\r\nGrüße: 5 € < 6\r\n",
        "Content-Type: text/plain; charset=iso-8859-1\n\nGr\xFC\xDF"
        "e: 5 \x80 < 6",
        "Content-Type: text/plain; charset=windows-1252\nContent-Transfer-Encoding: "
        "quoted-printable\n\nGr=FC=DFe: 5 =80 <=\n 6",
        "Content-Type: text/plain; charset=utf-8\nContent-Transfer-Encoding: "
        "base64\n\nR3LDvMOfZTogNSDigqwgPCA2",
        "Content-Type: text/html\n\n<style>p {}</style><p>Gr&uuml;&#223;e:\n <b>5</b>&nbsp;&euro; "
        "&lt; 6<!-- <p> --></p>",
        "Content-Type: multipart/mixed; boundary=b\n\n--b\nContent-Disposition: attachment; "
        "filename=a.txt\n\nLog\n--b\n\nGrüße: 5 € < 6"}) {
    const auto mail = read_mail(
        std::string(
            "From ups Mon\nSubject: =?iso-8859-1?q?Gr=FC=DFe?=\n from the =?utf-8?q?UPS=0A1?=\n") +
        rest);
    EXPECT_EQ(mail.value().fields["subject"], "Grüße from the UPS 1");
    EXPECT_EQ(mail.value().fields["text"], "Grüße: 5 € < 6") << rest;
  }
}

TEST(MailMessages, OnlyMustersOwnMailAndItsRepliesAreIgnored) {
  const auto is_own = [](const std::string& rest) {
    return read_mail("Subject: a\n" + rest).value().is_own;
  };
  EXPECT_TRUE(is_own("X-Muster-Message: 1\n\n"));
  EXPECT_TRUE(is_own("In-Reply-To: <1.muster@example.com>\n\n"));
  EXPECT_TRUE(is_own("Return-Path: <>\n\nMessage-ID: <1.muster@example.com>"));
  EXPECT_FALSE(is_own("Auto-Submitted: auto-generated\n\nStuck: <1.muster@example.com>"));
}

TEST(MailMessages, AreReadAsFarAsTheirLimits) {
  std::string nested = "Subject: a\nTo: ";
  for (int i = 0; i < 100'000; ++i) nested += "g:";
  EXPECT_EQ(read_mail(nested).value().fields["subject"], "a");
  EXPECT_EQ(read_mail("Subject: a\n\n" + std::string(2 * kMailReadBytesMax, '\n') + 'b')
                .value()
                .fields["text"],
            "");
  EXPECT_FALSE(read_mail("Error: the disk is full"));
  EXPECT_FALSE(read_mail(""));
}

}  // namespace
}  // namespace slack::alerts
