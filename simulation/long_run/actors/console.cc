#include "simulation/long_run/actors/console.h"

#include "crdt/base/check.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {

std::string Console::sign_in(const std::string& person) {
  const std::string invitation = slack::string_at(
      peer_.call("POST", "/api/v1/people/" + person + "/invitation", {{"link", true}}).body(),
      "url");
  if (invitation.empty()) return "";
  const std::string link =
      peer_.call("POST", invitation.substr(invitation.find("/paging/")), {}, "")
          .headers["Location"];
  const std::string start = "/ui/#/link/";
  const std::size_t at = link.find(start);
  CHECK(at != std::string::npos);
  const std::string code = link.substr(at + start.size(), link.find('?') - at - start.size());
  const std::string cookie =
      peer_.call("POST", "/api/v1/session", {{"link", code}}, "").headers["Set-Cookie"];
  CHECK(!cookie.empty());
  return cookie.substr(0, cookie.find(';'));
}

Reply Console::post(const std::string& person, const std::string& path,
                    const nlohmann::json& body) {
  std::string& cookie = cookies_[person];
  if (!cookie.empty()) {
    Reply reply = peer_.call("POST", "/api/v1" + path, body, cookie);
    if (reply.status != 401) return reply;
  }
  cookie = sign_in(person);
  return cookie.empty() ? Reply() : peer_.call("POST", "/api/v1" + path, body, cookie);
}

}  // namespace simulation::long_run
