// Mail logins, and pages through a proxy to a server with a private certificate authority.
#include <gmock/gmock.h>

#include <fstream>
#include <thread>

#include "node/server/post_client.h"
#include "slack/base/text/base64.h"
#include "slack/features/paging/providers/email.h"
#include "tests/node/net/tls_server.h"
#include "tests/support/loopback_server.h"
#include "tests/support/process.h"

namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::HasSubstr;

slack::HttpResult perform_call(const slack::HttpCall& call, const node::Proxy& proxy = {},
                               const node::TlsTrust& trust = {}) {
  boost::asio::io_context io(1);
  const auto work = boost::asio::make_work_guard(io);
  slack::HttpResult result;
  node::PostClient client(io, trust, proxy, 1, [&](const node::PostAnswer& answer) {
    result = answer.result;
    io.stop();
  });
  client.call({{1}, call});
  io.run();
  return result;
}

// Of its mechanisms, only LOGIN works.
struct SmtpScript {
  std::string mechanisms = "LOGIN";
  std::map<std::string, std::string> replies{};  // By verb, in place of the usual ones.
  std::chrono::milliseconds confirms_after{0};   // Outlasts a real socket timeout.
  std::vector<std::string> heard{};
  bool has_message = true;

  void serve(int socket) {
    const auto say = [&](const std::string& line) { tests::write_all(socket, line + "\r\n"); };
    say("220 mail.test");
    for (std::string line; !(line = tests::read_until(socket, "\r\n")).empty();) {
      heard.push_back(line.substr(0, line.find('\r')));
      const std::string verb = line.substr(0, 4);
      if (replies.contains(verb)) {
        if (!replies[verb].empty()) say(replies[verb]);
      } else if (verb == "EHLO") {
        say("250-mail.test\r\n250 AUTH " + mechanisms);
      } else if (verb == "AUTH" && !line.starts_with("AUTH LOGIN")) {
        say("535 5.7.8 No");
      } else if (verb == "AUTH") {
        for (const char* prompt : {"334 VXNlcm5hbWU6", "334 UGFzc3dvcmQ6"}) {
          say(prompt);
          static_cast<void>(tests::read_until(socket, "\r\n"));
        }
        say("235 OK");
      } else if (verb == "DATA") {
        say("354 Go on");
        static_cast<void>(tests::read_until(socket, "\r\n.\r\n"));
        std::this_thread::sleep_for(confirms_after);
        say("250 Queued");
      } else {
        say("250 OK");
      }
    }
  }

  // With `tunnel`, the server is also the proxy in front of itself.
  slack::HttpResult send(std::chrono::milliseconds timeout = 60s, bool tunnel = false) {
    const tests::LoopbackServer server([&](int socket, int) {
      if (tunnel) {
        heard.push_back(tests::read_until(socket, "\r\n\r\n"));
        tests::write_all(socket, "HTTP/1.1 200 OK\r\n\r\n");
      }
      serve(socket);
    });
    const std::string address = "127.0.0.1:" + std::to_string(server.port());
    const slack::oncall::Notification page{
        .id = "1", .user = "U1", .contact = {nullptr, "a@b.test"}};
    slack::HttpCall call = slack::paging::mail_call(
        {page,
         {"smtp://" + address, "muster@example.com", "pw", "muster@example.com", {{"tls", "off"}}},
         {},
         {}});
    call.timeout = timeout;
    if (!has_message) call.body.clear();
    return perform_call(call, {tunnel ? address : ""});
  }
};

TEST(MailClient, FindsTheLoginThatWorksAndGreetsWithTheSendersDomain) {
  for (const char* mechanisms : {"GSSAPI NTLM LOGIN", "CRAM-MD5 LOGIN"}) {
    SmtpScript script{mechanisms};
    EXPECT_EQ(script.send().status, 250) << mechanisms;
    EXPECT_THAT(script.heard, Contains("EHLO example.com"));
  }
}

TEST(MailClient, TellsARefusedLoginOrSenderFromARefusedRecipient) {
  for (const auto& [verb, error] : {std::pair<const char*, std::string_view>("RCPT", ""),
                                    {"AUTH", slack::kMailLoginRefused},
                                    {"MAIL", slack::kMailSenderRefused}}) {
    const slack::HttpResult result = SmtpScript{.replies = {{verb, "550 5.7.30 No"}}}.send();
    EXPECT_EQ(result.status, 550) << verb;
    EXPECT_EQ(result.error, error) << verb;
  }
}

TEST(MailClient, OutwaitsItsTimeoutOnlyForTheConfirmation) {
  EXPECT_EQ(SmtpScript{.confirms_after = 5500ms}.send(4s).status, 250);
  EXPECT_THAT((SmtpScript{.replies = {{"RCPT", ""}}}.send(1s).error), HasSubstr("Timeout"));
}

TEST(MailClient, OnlyConnectsWithoutAMessage) {
  SmtpScript script{.has_message = false};
  EXPECT_EQ(script.send().status, 250);
  EXPECT_THAT(script.heard, testing::Not(Contains(HasSubstr("MAIL"))));
  EXPECT_FALSE((SmtpScript{.replies = {{"RCPT", ""}}}.send(1s).unsent));
}

TEST(MailClient, TunnelsThroughTheProxy) {
  SmtpScript script;
  EXPECT_EQ(script.send(60s, true).status, 250);
  EXPECT_THAT(script.heard.front(), testing::StartsWith("CONNECT 127.0.0.1:"));
}

TEST(PostClient, LogsInToTheProxyAndTrustsTheExtraAuthority) {
  tests::TlsServer tls("DNS:hook.test");
  const tests::TemporaryFolder folder;
  const std::string ca_file = folder.path() / "ca.pem";
  std::ofstream(ca_file) << tls.certificate();
  const tests::LoopbackServer server([&](int socket, int) {
    const std::string login = "Proxy-Authorization: Basic " + slack::to_base64("ann:p%41 @:w");
    if (!tests::read_until(socket, "\r\n\r\n").contains(login))
      return tests::write_all(socket, "HTTP/1.1 407 Log in\r\nContent-Length: 0\r\n\r\n");
    tests::write_all(socket, "HTTP/1.1 200 OK\r\n\r\n");
    const auto connection = tls.accept(socket);
    if (connection == nullptr) return;
    static_cast<void>(connection->read_until("{}"));
    connection->write("HTTP/1.1 204 OK\r\n\r\n");
  });
  const slack::HttpCall call{.url = "https://hook.test/page", .body = "{}"};
  node::Proxy proxy{"127.0.0.1:" + std::to_string(server.port()), "ann", "p%41 @:w"};
  const node::TlsTrust trust = node::TlsTrust::load("", ca_file).value();
  EXPECT_EQ(perform_call(call, proxy, trust).status, 204);
  EXPECT_THAT(perform_call(call, proxy, node::TlsTrust::load().value()).error,
              HasSubstr("certificate"));
  proxy.password = "wrong";
  EXPECT_THAT(perform_call(call, proxy, trust).error, HasSubstr("407"));
}

}  // namespace
