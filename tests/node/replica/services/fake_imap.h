// An IMAP server as RFC 3501 describes it, seen through libcurl, and a team that reads from it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "tests/node/replica/services/shop.h"

namespace tests::paging {

// It tells a session about new mail only after SELECT or NOOP (5.2, 6.3.10). libcurl selects a
// URL's folder once per connection, and closes the connection after a refusal.
class FakeImap {
 public:
  using Messages = std::map<int, std::string>;  // By UID.

  [[nodiscard]] slack::HttpResult serve(const Request& request);
  // Returns the UID.
  int deliver(const std::string& message, const std::string& folder = "INBOX");

  std::map<std::string, Messages> folders{{"INBOX", {}}};
  std::string prefix;    // Of the personal namespace (RFC 2342).
  bool has_move = true;  // RFC 6851.
  bool may_create = true;
  std::string password = "hunter2";
  // What follows "NO" in the server's refusals.
  std::string refusal = "[CANNOT] Operation failed";
  std::string login_refusal = "[AUTHENTICATIONFAILED] Authentication failed.";
  std::map<int, int> failing_fetches;  // How many more, by UID.
  int logins = 0;

 private:
  struct Session {
    std::string url_folder;
    std::string selected;
    Messages known;
    std::set<int> deleted;
  };

  // These return the untagged responses, or nothing for a refusal.
  std::optional<std::string> run(Session& session, const slack::HttpCall& call);
  std::optional<std::string> select(Session& session, const std::string& folder);
  std::optional<std::string> run_on_messages(Session& session, const std::string& command,
                                             const std::string& target);

  std::map<std::size_t, Session> sessions_;  // By peer.
  int last_uid_ = 0;
};

// The mailbox is monitoring@example.com, for the service "shop". It is read every second.
class MailShop : public Shop {
 public:
  explicit MailShop(FakeImap initial = {}, const json& settings = json::object());

  FakeImap server;
  std::set<std::size_t> cut_off;  // The peers whose logins are refused.
  std::size_t reader = 0;
  bool crashes_reader = false;  // When it has fetched a message.
};

}  // namespace tests::paging
