#include "node/cli/app/persona_client.h"

#include <algorithm>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/form.h"
#include "slack/base/text/sha256.h"
#include "slack/workspace/feature/picture.h"
#include "slack/workspace/persona/input/fields.h"

namespace node::cli {

using nlohmann::json;

std::string stored_picture_name(std::string_view bytes) {
  return std::string(slack::persona::kStoredScheme) + slack::sha256_hex(bytes);
}

crdt::Result<PersonaClient> PersonaClient::open(const AdminOptions& admin, std::string team) {
  // An upload may have to wait for other pictures to be converted.
  auto client = AdminClient::open(admin, AdminClient::kWriteConcernTimeout);
  if (!client) return client.error();
  return PersonaClient(std::move(*client), std::move(team));
}

crdt::Result<void> PersonaClient::resolve_team() {
  const auto answer = onboard(json::object(), /*dry_run=*/true);
  if (!answer) return answer.error();
  team_ = answer->value("team", team_);
  return {};
}

crdt::Result<json> PersonaClient::onboard(const json& users, bool dry_run) {
  return admin_.ask("POST", target("/onboard", {{"dry_run", dry_run ? "1" : ""}}),
                    {{"users", users}});
}

crdt::Result<std::string> PersonaClient::upload(const std::string& user, const std::string& emoji,
                                                const std::string& picture) {
  const auto answer = admin_.upload(target("/personas/picture", {{"user", user}, {"emoji", emoji}}),
                                    slack::picture_media_type(picture), picture);
  if (!answer) return answer.error();
  return answer->at("picture").get<std::string>();
}

crdt::Result<std::string> PersonaClient::download(const std::string& stored_name) {
  const std::string hash = stored_name.substr(slack::persona::kStoredScheme.size());
  auto answer = admin_.call("GET", "/personas/picture?" + slack::form_encode("hash", hash));
  if (!answer) return answer.error();
  if (answer->status != 200) return refusal_in(*answer);
  if (stored_picture_name(answer->body) != stored_name) {
    return crdt::Error("the picture does not match its hash");
  }
  return std::move(answer->body);
}

crdt::Result<void> PersonaClient::list(const std::string& user, const Visit& visit) {
  return each_page("/personas", {{"user", user}}, [&](const json& page) {
    for (const json& listed : page.at("users")) visit(listed);
  });
}

crdt::Result<json> PersonaClient::export_users(bool stored) {
  json file = {{"users", json::object()}};
  std::int64_t updated = 0;
  const auto merge = [&](const json& page) {
    file["users"].update(page.at("users"));
    const auto seconds = crdt::parse_integer<std::int64_t>(page.value("lastUpdatedAt", ""));
    updated = std::max(updated, seconds.value_or(0));
  };
  const auto read = each_page("/personas/export", {{"stored", stored ? "1" : ""}}, merge);
  if (!read) return read.error();
  file["lastUpdatedAt"] = std::to_string(updated);
  return file;
}

crdt::Result<json> PersonaClient::remove(const std::string& user, const std::string& emoji) {
  return admin_.ask("POST", target("/personas/remove", {{"user", user}, {"emoji", emoji}}));
}

std::string PersonaClient::target(std::string path, Query query) const {
  query["team"] = team_;
  const char* separator = "?";
  for (const auto& [name, value] : query) {
    if (value.empty()) continue;
    path.append(separator).append(slack::form_encode(name, value));
    separator = "&";
  }
  return path;
}

crdt::Result<void> PersonaClient::each_page(const std::string& path, Query query,
                                            const Visit& visit) {
  do {
    const auto page = admin_.ask("GET", target(path, query));
    if (!page) return page.error();
    visit(*page);
    query["after"] = page->value("next", "");
  } while (!query["after"].empty());
  return {};
}

}  // namespace node::cli
