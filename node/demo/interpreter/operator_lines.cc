#include "node/demo/interpreter/operator_lines.h"

#include "node/core/display_text.h"
#include "node/demo/interpreter/peer_admin.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"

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

crdt::Result<void> OperatorLines::prepare_fakes(int peer, const ContainedSettings& contained) {
  backend_.with_slack([&](ChatBackend::Workspace& workspace) {
    for (const auto& [name, id] : contained.cast) {
      if (workspace.users().find(id) == nullptr)
        workspace.users().add({.id = id, .name = name, .handle = name, .real_name = name});
    }
    for (const std::string& id : contained.channels) std::ignore = workspace.directory().find(id);
  });
  backend_.with_phones([&](PhoneNetwork& phones) { phones.add_owners(contained.owners); });
  for (const auto& [name, own] : contained.providers) {
    if (!now_.has_provider(name)) continue;
    nlohmann::json form = fake_provider_form(name, backend_.phones_url(), backend_.mail_url());
    form.update(own);
    if (const auto set = backend_.set_provider(peer, name, form); !set) return set;
  }
  return {};
}

OperatorLines::Report OperatorLines::perform(const ApplyLine& line) {
  const auto file = read_applied(line, read_settings_);
  if (!file) return file.error();
  const ContainedSettings contained = contain_settings(*file, cast_, backend_.phones_url());
  cast_ = contained.cast;
  if (const auto ready = prepare_fakes(line.peer, contained); !ready) return ready.error();
  const PeerAdmin admin{backend_, line.peer};
  auto plan = admin.ask("POST", "/apply?dry_run=true", addresses_in(*file));
  if (plan) plan = admin.ask("POST", "/apply?wait=local", contained.file);
  if (!plan) return crdt::Error((line.is_inline() ? "" : line.file + ": ") + plan.error().message);
  has_own_routes_ |= file->contains("services") || file->contains("alerts");
  std::string report = "Applied " + plural(slack::child(*plan, "changes").size(), "change") + ".";
  for (const nlohmann::json& warning : slack::child(*plan, "warnings"))
    report.append("\nWarning: ") += escape_control(warning.get<std::string>());
  return report;
}

OperatorLines::Report OperatorLines::change_state(int peer, const nlohmann::json& body) {
  const std::string name = slack::string_at(body, "name");
  const std::string state = slack::string_at(body, "state");
  for (const int member : now_.members()) {
    if (configured_name_of(member) != name || (state != "draining" && state != "active")) continue;
    const auto changed = backend_.set_draining(peer, member, state == "draining");
    if (!changed) return changed.error();
    return crdt::concat(name, " is ", state);
  }
  return crdt::Error(
      "expected a member and draining or active, as in {name: peer-2, state: draining}");
}

OperatorLines::Report OperatorLines::perform(const ApiLine& line) {
  const nlohmann::json body = slack::parse_json(line.body).value_or(nullptr);
  if (line.method == "POST" && line.target == kRosterEntriesPath && !body.contains("entry"))
    return change_state(line.peer, body);
  const auto reply = PeerAdmin{backend_, line.peer}.call(line.method, line.target, line.body);
  if (!reply) return reply.error();
  const std::string answer =
      crdt::concat(std::to_string(reply->status), " ", slack::trim(reply->body));
  if (reply->status >= 400) return crdt::Error(answer);
  return answer;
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
