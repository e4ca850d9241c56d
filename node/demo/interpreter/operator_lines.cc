#include "node/demo/interpreter/operator_lines.h"

#include "node/core/display_text.h"
#include "node/demo/interpreter/peer_admin.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

// Returns a file with only the parts that contain_settings() replaces.
nlohmann::json addresses_in(const nlohmann::json& file) {
  nlohmann::json parts{{"people", nlohmann::json::object()}};
  if (file.contains("rooms")) parts["rooms"] = file.at("rooms");
  for (const auto& person : slack::child(file, "people").items()) {
    if (person.value().contains("contacts")) parts["people"][person.key()] = person.value();
  }
  for (nlohmann::json& person : parts["people"]) person.erase("slack");
  return parts;
}

}  // namespace

OperatorLines::Report OperatorLines::perform(const ApplyLine& line) {
  const auto file = read_settings_(line.file);
  if (!file) return file.error();
  const ContainedSettings contained = contain_settings(*file, cast_, backend_.phones_url());
  cast_ = contained.cast;
  backend_.with_slack([&](ChatBackend::Workspace& workspace) {
    for (const auto& [name, id] : cast_) {
      if (workspace.users().find(id) == nullptr)
        workspace.users().add({.id = id, .name = name, .handle = name, .real_name = name});
    }
    for (const std::string& id : contained.channels) std::ignore = workspace.directory().find(id);
  });
  const PeerAdmin admin{backend_, line.peer};
  auto plan = admin.ask("POST", "/apply?dry_run=true", addresses_in(*file));
  if (plan) plan = admin.ask("POST", "/apply?wait=local", contained.file);
  if (!plan) return crdt::Error(line.file + ": " + plan.error().message);
  has_own_routes_ |= file->contains("services") || file->contains("alerts");
  std::string report = "Applied " + plural(slack::child(*plan, "changes").size(), "change") + ".";
  for (const nlohmann::json& warning : slack::child(*plan, "warnings"))
    report.append("\nWarning: ") += escape_control(warning.get<std::string>());
  return report;
}

OperatorLines::Report OperatorLines::perform(const GrantLine& line) {
  const auto token =
      PeerAdmin{backend_, line.peer}.grant({{"name", line.name}, {"role", line.role}});
  if (!token) return token.error();
  tokens_[line.name].push_back(*token);
  return line.name + " has a token with the role " + line.role;
}

OperatorLines::Report OperatorLines::perform(const RevokeLine& line) {
  const auto revoked = PeerAdmin{backend_, line.peer}.ask(
      "POST", "/api/v1/tokens/revoke?wait=local", {{"name", line.name}});
  if (!revoked) return revoked.error();
  return line.name + " is revoked";
}

OperatorLines::Report OperatorLines::perform(const AccessLine& line) {
  constexpr int kUnauthorized = 401;
  if (!tokens_.contains(line.name))
    return crdt::Error("no line has granted a token to " + line.name);
  for (const std::string& token : tokens_.at(line.name)) {
    const auto reply = PeerAdmin{backend_, line.peer, token}.call("GET", "/api/v1/session");
    if (!reply) return reply.error();
    if (reply->status != kUnauthorized) return line.name + " is let in";
  }
  return line.name + " is locked out";
}

}  // namespace node::cli
