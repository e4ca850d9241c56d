// A team with paging providers and an identity provider, and the ways to sign in to its console.
#pragma once

#include <string>

#include "slack/domain/people/oidc_settings.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::sign_in {

using namespace std::chrono_literals;
using nlohmann::json;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::SizeIs;

// A section `people` with one user.
[[nodiscard]] json listing(const std::string& user, const std::string& contacts);
[[nodiscard]] json ann_with_mail();

// Each sign-in method returns the session's cookie, or "" if it is refused.
class SignInTeam : public paging::Pager {
 public:
  // With single sign-on, the peers read Slack's member list as they start, when it is still empty.
  explicit SignInTeam(const json& more = ann_with_mail(), bool sign_on = false);
  SignInTeam(const json& more, const slack::OidcSettings& oidc);

  // The text of the newest message by a channel, and the token of its first link.
  [[nodiscard]] std::string message(const std::string& channel = "email") const;
  [[nodiscard]] std::string token(const std::string& channel = "email") const;

  // Raises a new alert for Ann, and returns the token of the page.
  std::string page(const std::string& channel = "email");
  // Asks for a link on the sign-in page, and waits for it to be sent.
  api::Answer ask_for_link(const std::string& address, std::size_t peer = 0);
  // Presses the button of a message's link, and returns where that leads.
  std::string follow(const std::string& token, std::size_t peer = 0);

  std::string by_url(const std::string& url, std::size_t peer = 0);
  std::string by_token(const std::string& token, std::size_t peer = 0);
  std::string by_operator(const std::string& user);
  // Starts on peer 0 and returns to peer 1.
  std::string by_provider(const std::string& address, const json& changed_claims = json::object());

  // "member", "guest", or "nobody" if the cookie has no session.
  [[nodiscard]] std::string access_level(const std::string& cookie, std::size_t peer = 0);
  // Changes a user in Slack. The event about it is lost unless `reported`.
  void change_user(const slack::fake::SlackUser& user, bool reported);
  // Moves the wall clocks of all peers forward.
  void skip(std::chrono::seconds time);

 private:
  node::HttpReply visit(const std::string& path, const api::Via& via);

  json claims_;
  std::size_t alerts_ = 0;
  std::chrono::seconds skipped_{0};
};

}  // namespace tests::sign_in
