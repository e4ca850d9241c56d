// A team that also uses the HTTP API.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "tests/node/replica/incident/team.h"

namespace tests::api {

using namespace std::chrono_literals;
using nlohmann::json;

// `who` is an Authorization header, a cookie, or empty.
struct Via {
  std::string who = kOperator;
  std::size_t peer = 0;
  std::string key{};  // The Idempotency-Key.
};

struct Answer {
  int status = 0;
  json body;  // Discarded if it is not JSON.
  node::HttpReply reply;
};

// Every exchange is appended to the file MUSTER_API_LOG, if that is set, for openapi.sh.
class ApiTeam : public incident::Team {
 public:
  explicit ApiTeam(const std::function<void(slack::AppSettings&)>& configure = {});

  [[nodiscard]] node::HttpRequest request(const std::string& method, const std::string& path,
                                          const json& body, const Via& via);
  // `path` follows "/api/v1", unless it starts with "//".
  Answer call(const std::string& method, const std::string& path, const json& body = {},
              const Via& via = {});
  // These expect success, and return the body.
  json read(const std::string& path, const Via& via = {});
  json write(const std::string& method, const std::string& path, const json& body,
             const Via& via = {});

  // Returns "/incidents/<id>".
  std::string declare(const json& body, const Via& via = {});
  [[nodiscard]] std::vector<std::string> titles(const std::string& query = "", const Via& via = {});

  // The text and advice of what the peer finds in its own status under this code, or "".
  [[nodiscard]] std::string finding(const std::string& code, std::size_t peer = 0);
  // The same for what `muster doctor` finds through the features' routes.
  [[nodiscard]] std::string doctor(const std::string& code, std::size_t peer = 0);
  [[nodiscard]] std::string metrics(std::size_t peer = 0);

  // Returns the Authorization header.
  std::string grant(const std::string& name, const std::string& role);
  // Types `/ir web` and returns the code in the link.
  [[nodiscard]] std::string link_for(const std::string& user);
  // Returns the cookie.
  std::string sign_in(const json& body, std::size_t peer = 0);
  std::string sign_in_from_slack(const std::string& user) {
    return sign_in({{"link", link_for(user)}});
  }
};

// Records an exchange for the check against the OpenAPI document, if that is running.
void log_exchange(const std::string& method, const std::string& path, const nlohmann::json& body,
                  const node::HttpReply& reply);

}  // namespace tests::api
