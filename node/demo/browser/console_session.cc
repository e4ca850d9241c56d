#include "node/demo/browser/console_session.h"

#include <nlohmann/json.hpp>

#include "node/config/local_access.h"

namespace node::cli {

void ConsoleSession::prepare() {
  for (int peer = 1; peer <= cluster_.size() && set_cookie_.empty(); ++peer) {
    if (cookie_for(peer)) return;
  }
}

crdt::Result<std::string> ConsoleSession::cookie_for(int peer) {
  constexpr const char* kPath = "/api/v1/session";
  if (!cluster_[peer].running()) return crdt::Error(name_of(peer) + " is down");
  HttpClient http("127.0.0.1", cluster_[peer].admin_port(), cluster_.options().timeouts.answer);
  if (!set_cookie_.empty()) {
    const std::string cookie = set_cookie_.substr(0, set_cookie_.find(';'));
    const auto known = http.call({"GET", kPath, {{"Cookie", cookie}}, ""});
    if (!known) return known.error();
    if (known->status == 200) return set_cookie_;
  }
  const auto token = read_token(operator_token_file(cluster_[peer].store()));
  if (!token) return token.error();
  const auto answer = http.call({"POST",
                                 kPath,
                                 {{"Content-Type", "application/json"}, {"X-Muster-CSRF", "1"}},
                                 nlohmann::json{{"token", *token}}.dump()});
  if (!answer) return answer.error();
  if (answer->status != 200) return refusal_in(*answer);
  set_cookie_ = answer->header("set-cookie");
  return set_cookie_;
}

}  // namespace node::cli
