#include "node/admin/grants.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/edit.h"
#include "crdt/document/path.h"
#include "crdt/types/mv_register.h"
#include "crdt/types/remove_wins_set.h"
#include "gossip/crypto/noise_keys.h"
#include "node/admin/apply.h"
#include "node/admin/audit.h"
#include "node/admin/caller.h"
#include "node/admin/config_key.h"
#include "node/admin/revocation.h"
#include "node/state/older_peer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/service_keys.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace node {
namespace {

using nlohmann::json;

constexpr std::string_view kToken = slack::kTokensPath;

const crdt::RemoveWinsSet kGrantedNames{std::string(slack::kGrantedNamesPath)};

crdt::MvRegister token_register(std::string_view name) {
  return crdt::MvRegister(crdt::child_path(kToken, name));
}

// A peer's local tokens are named after their roles.
bool is_local_name(std::string_view name) {
  return name == to_string(AdminRole::kReader) || name == to_string(AdminRole::kOperator);
}

std::optional<TokenHash> parse_token_hash(std::string_view hex) {
  TokenHash hash{};
  const crdt::Bytes bytes = crdt::from_hex(hex);
  if (bytes.size() != hash.size()) return std::nullopt;
  std::copy(bytes.begin(), bytes.end(), hash.begin());
  return hash;
}

// Parses a value of "token/<name>". Returns nothing if it is malformed.
std::optional<AdminToken> parse_granted_token(std::string_view name, std::string_view value) {
  const std::size_t space = std::min(value.find(' '), value.size());
  const AdminRole role = slack::role_named(value.substr(0, space));
  const auto hash = parse_token_hash(value.substr(std::min(space + 1, value.size())));
  if (role == AdminRole::kNobody || !hash) return std::nullopt;
  return AdminToken{std::string(name), role, *hash};
}

// A name has several tokens if both sides of a partition granted it. Each keeps its own role.
std::vector<AdminToken> tokens_of(const crdt::Document& grants, std::string_view name) {
  std::vector<AdminToken> tokens;
  const crdt::MvRegister granted = token_register(name);
  for (const crdt::Leaf* leaf : granted.values(grants)) {
    if (auto token = parse_granted_token(name, leaf->value)) tokens.push_back(std::move(*token));
  }
  return tokens;
}

// Skips invalid names, which a faulty peer can write.
std::set<std::string> granted_names(const crdt::Document& grants) {
  std::set<std::string> names;
  for_each_below(grants, kToken, [&](const auto&, const auto&, std::string_view rest) {
    std::string name = crdt::unescape_part(rest);
    if (slack::is_name(name) && token_register(name).winner(grants) != nullptr)
      names.insert(std::move(name));
  });
  return names;
}

// REQUIRES a name from granted_names().
json row_of(const crdt::Document& grants, const std::string& name) {
  AdminRole role = AdminRole::kNobody;
  for (const AdminToken& token : tokens_of(grants, name)) {
    if (role != AdminRole::kOperator) role = token.role;
  }
  const crdt::MvRegister granted = token_register(name);
  json row{{"name", name},
           {"role", to_string(role)},
           {"state", kGrantedNames.contains(grants, name) ? "granted" : "revoked"},
           {"granted_by", granted.winner(grants)->origin.author}};
  if (const std::string service = slack::token_service_in(grants, name); !service.empty())
    row["service"] = service;
  return row;
}

// One grant in a chain: who made it, and the dot of the token's leaf.
struct GrantLink {
  std::string grantor;
  crdt::Dot dot;
};

// Returns the grant of `token`, the grants of its grantor's tokens, and so on. The chain ends at
// the local tokens, which are never granted and cannot be revoked.
std::vector<GrantLink> grant_chain(const crdt::Document& grants, const crdt::Leaf& token) {
  std::vector<GrantLink> chain;
  std::set<std::string> visited;
  std::vector<std::string> pending;
  const auto follow = [&](const crdt::Leaf& leaf) {
    const std::string& grantor = leaf.origin.author;
    if (is_local_name(grantor)) return;
    chain.push_back({grantor, leaf.dot});
    if (slack::is_name(grantor) && visited.insert(grantor).second) pending.push_back(grantor);
  };
  follow(token);
  while (!pending.empty()) {
    const crdt::MvRegister tokens = token_register(pending.back());
    pending.pop_back();
    for (const crdt::Leaf* leaf : tokens.values(grants)) follow(*leaf);
  }
  return chain;
}

// Whether every grant in the chain was made before its grantor was revoked.
bool is_valid_chain(crdt::ReadView& repository, const std::vector<GrantLink>& chain) {
  return std::all_of(chain.begin(), chain.end(), [&](const GrantLink& link) {
    return revocations_of(repository, link.grantor).all_cover(link.dot);
  });
}

// A row of GET /admins, and the grant chain of each of the name's tokens.
struct GrantEntry {
  json row;
  std::vector<std::vector<GrantLink>> chains;
};

std::vector<GrantEntry> read_grant_entries(const crdt::Document& grants) {
  std::vector<GrantEntry> all;
  for (const std::string& name : granted_names(grants)) {
    GrantEntry entry{row_of(grants, name), {}};
    const crdt::MvRegister tokens = token_register(name);
    for (const crdt::Leaf* leaf : tokens.values(grants))
      entry.chains.push_back(grant_chain(grants, *leaf));
    all.push_back(std::move(entry));
  }
  return all;
}

std::string_view state_of(crdt::ReadView& repository, const GrantEntry& entry) {
  const bool revoked = revocations_of(repository, entry.row["name"].get<std::string>()).any();
  if (revoked || entry.row["state"] == "revoked") return "revoked";
  const bool valid = std::any_of(entry.chains.begin(), entry.chains.end(), [&](const auto& chain) {
    return is_valid_chain(repository, chain);
  });
  return valid ? "granted" : "void";
}

// Returns the names with a valid token from `grantor`, who may have kept a copy of it.
json valid_names_granted_by(crdt::ReadView& repository, const std::vector<GrantEntry>& all,
                            const std::string& grantor) {
  json names = json::array();
  for (const GrantEntry& entry : all) {
    const bool by_grantor = std::any_of(
        entry.chains.begin(), entry.chains.end(),
        [&](const auto& chain) { return !chain.empty() && chain.front().grantor == grantor; });
    if (by_grantor && state_of(repository, entry) == "granted") names.push_back(entry.row["name"]);
  }
  return names;
}

// Returns nullptr after a refusal.
crdt::DocumentHandle read_grants(AdminContext& context, const AdminRequest& request) {
  const auto document = context.repository.document(slack::documents::kGrants.key());
  if (document) return *document;
  refuse(context, request, 503, document.error().message);
  return nullptr;
}

struct GrantRefusal {
  int status = 0;
  std::string why;
};

std::string service_in(const json& body) {
  return slack::to_lower(slack::trim(text_in(body, "service")));
}

std::string unused_replacement_name(const crdt::Document& grants, const std::string& name) {
  std::string next = slack::replacement_name(name);
  while (!grants.at(kGrantedNames.path(next)).empty()) next = slack::replacement_name(next);
  return next;
}

std::optional<GrantRefusal> validate_grant(const json& body, const crdt::Document& grants,
                                           bool revoked) {
  const std::string name = text_in(body, "name");
  if (!slack::is_name(name) || is_local_name(name)) {
    return GrantRefusal{
        400,
        "a name must have 1 to 64 letters, digits, dots, dashes and underscores, and cannot be "
        "\"reader\" or \"operator\""};
  }
  if (slack::role_named(text_in(body, "role")) == AdminRole::kNobody) {
    const auto name_of = [](AdminRole role) { return std::string(to_string(role)); };
    return GrantRefusal{
        400, "\"role\" must be one of " + slack::comma_list(slack::kGrantedRoles, name_of)};
  }
  if (const json& service = slack::child(body, "service"); !service.is_null()) {
    if (!slack::is_setting_name(service_in(body)))
      return GrantRefusal{400, "\"service\": " + std::string(slack::kSettingNameRule)};
    if (slack::role_named(text_in(body, "role")) != AdminRole::kAlerts)
      return GrantRefusal{400, R"(only a token with the role "alerts" can have a service)"};
  }
  if (!parse_token_hash(text_in(body, "hash"))) {
    return GrantRefusal{400, "\"hash\" must be the token's hash, as 64 hexadecimal digits"};
  }
  if (!revoked && kGrantedNames.contains(grants, name)) {
    return GrantRefusal{
        409, name + " already has a token; revoke it, then grant one under another name, such as " +
                 unused_replacement_name(grants, name)};
  }
  const bool allow_regrant = crdt::injected(crdt::Bug::kRevokedGrantedAgain);
  if (revoked || (!grants.at(kGrantedNames.path(name)).empty() && !allow_regrant)) {
    return GrantRefusal{
        409, name + " was revoked permanently; grant a token under another name, such as " +
                 unused_replacement_name(grants, name)};
  }
  if (granted_names(grants).size() >= kGrantsMax) {
    return GrantRefusal{409,
                        "at most " + std::to_string(kGrantsMax) + " names can ever be granted"};
  }
  return std::nullopt;
}

// Stores `records` and the edit that `write` makes, and replies with `response` once the write
// concern is met. If the document is full, only the records are stored. There is no `event` if the
// request repeats an earlier one.
template <class Write>
void change_grants(AdminContext& context, const AdminRequest& request, const crdt::Document& grants,
                   json response, const std::vector<crdt::Record>& records,
                   const std::optional<slack::AuditEvent>& event, Write write) {
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (!concern) return refuse(context, request, 400, concern.error().message);
  const std::string key = slack::documents::kGrants.key();
  crdt::Edit edit =
      admin_edit(context, request,
                 request.caller.user.empty() ? request.caller.name : console_author(request.caller),
                 key, grants);
  write(edit);
  crdt::Change whole{{}, records};
  if (!edit.empty()) whole.deltas.push_back({key, edit.finish()});
  const auto store = [&](crdt::Change part) {
    return event ? apply_audited(context, request, std::move(part), *event)
                 : context.apply(std::move(part));
  };
  auto seq = store(std::move(whole));
  if (!seq && !records.empty()) seq = store({{}, records});
  if (!seq) return refuse(context, request, 503, seq.error().message);
  context.answer_when_replicated(request, *seq, *concern, std::move(response));
}

// Returns the token of `name` that `matches` accepts, unless it is revoked or void.
template <class Matches>
std::optional<AdminToken> find_valid_grant(crdt::ReadView& repository, const std::string& name,
                                           Matches matches) {
  const auto grants = repository.document(slack::documents::kGrants.key());
  if (!grants || !slack::is_name(name) || !kGrantedNames.contains(**grants, name))
    return std::nullopt;
  const crdt::MvRegister tokens = token_register(name);
  for (const crdt::Leaf* leaf : tokens.values(**grants)) {
    auto token = parse_granted_token(name, leaf->value);
    if (!token || !matches(*token)) continue;
    const std::vector<GrantLink> chain = grant_chain(**grants, *leaf);
    const bool valid = !revocations_of(repository, name).any() && is_valid_chain(repository, chain);
    return valid ? std::move(token) : std::nullopt;
  }
  return std::nullopt;
}

// Returns the sender that a grant's "continues" names, or "" if it has none. "key:<service>" is
// enough for a service with one key.
crdt::Result<std::string> continued_sender_in(AdminContext& context, const json& body) {
  if (slack::child(body, "continues").is_null()) return std::string();
  if (slack::role_named(text_in(body, "role")) != AdminRole::kAlerts)
    return crdt::Error(R"(only a token with the role "alerts" can continue a sender)");
  const std::string name = text_in(body, "continues");
  if (role_of_name(context.repository, name) == AdminRole::kAlerts) return name;
  slack::oncall::OnCallSetup setup(view_of_peer(context));
  const std::string service = slack::oncall::first_name(setup.reader(), slack::oncall::kServiceKeys,
                                                        slack::token_service_in({}, name));
  const auto owner = setup.service(service);
  std::set<std::string> senders;
  if (owner) {
    for (const std::string& hash : owner->keys)
      senders.insert(slack::oncall::key_sender_name(service, hash));
  }
  if (senders.contains(name)) return name;
  if (senders.size() == 1 && name == slack::shared_key_name(name)) return *senders.begin();
  // The error does not repeat the text, which may be the key itself.
  return crdt::Error(R"("continues" must be )" +
                     (senders.empty()
                          ? "the name of a sender's token, or key:SERVICE for a service with `keys`"
                          : "one of " + slack::comma_list(senders)));
}

// `response` has further members of the reply.
void grant_token(AdminContext& context, const AdminRequest& request, const json& body,
                 json response) {
  if (const auto why = why_unwritable(context); !why.empty())
    return refuse(context, request, 503, why);
  const std::string name = text_in(body, "name");
  const bool revoked = revocations_of(context.repository, name).any();
  const auto continued = continued_sender_in(context, body);
  if (!continued) return refuse(context, request, 400, continued.error().message);
  if (!continued->empty()) response["continues"] = *continued;
  std::string service = service_in(body);
  if (!service.empty() && !slack::oncall::OnCallSetup(view_of_peer(context)).service(service)) {
    response["warning"] =
        "there is no service " + slack::quote_typed(service) +
        " yet; until `muster apply` adds it, the token's alerts page nobody for it";
  }
  const crdt::DocumentHandle grants = read_grants(context, request);
  if (grants == nullptr) return;
  if (const auto refusal = validate_grant(body, *grants, revoked)) {
    return refuse(context, request, refusal->status, refusal->why);
  }
  const std::string role = text_in(body, "role");
  if (slack::role_named(role) >= AdminRole::kPlanner && has_older_peer(context.peer)) {
    return refuse(context, request, 409,
                  "some peers run a release without the role " + role + "; upgrade them first");
  }
  const TokenHash hash = *parse_token_hash(text_in(body, "hash"));
  if (service.empty()) service = slack::token_service_in(*grants, *continued);
  const slack::AuditEvent event{
      "token.grant", name, {{"role", role}, {"service", service}, {"continues", *continued}}};
  response.update({{"name", name}, {"role", role}});
  if (!service.empty()) response["service"] = service;
  change_grants(context, request, *grants, std::move(response), {}, event, [&](crdt::Edit& edit) {
    kGrantedNames.grant(edit, name);
    token_register(name).write(edit, role + " " + crdt::to_hex(gossip::view_of(hash)));
    if (!request.caller.user.empty())
      edit.write(slack::token_grantor_path(name), request.caller.user);
    if (!service.empty()) edit.write(slack::token_service_path(name), service);
    if (!continued->empty() && slack::sender_of(*continued) != slack::sender_of(name))
      edit.write(slack::continued_sender_path(name), *continued);
  });
}

}  // namespace

std::string name_of_token(crdt::ReadView& repository, std::string_view token) {
  if (!is_routing_key(token)) return std::string(token.substr(0, token.rfind('.')));
  const auto grants = repository.document(slack::documents::kGrants.key());
  if (!grants) return {};
  const std::string hash = crdt::to_hex(gossip::view_of(hash_token(token)));
  std::string name;
  for_each_below(**grants, kToken, [&](const auto&, const auto& leaves, std::string_view rest) {
    for (const crdt::Leaf& leaf : leaves) {
      if (leaf.value.ends_with(hash)) name = crdt::unescape_part(rest);
    }
  });
  return name;
}

std::optional<AdminToken> find_granted(crdt::ReadView& repository, std::string_view authorization) {
  const std::string name = name_of_token(repository, bearer_token(authorization));
  return find_valid_grant(repository, name, [&](const AdminToken& token) {
    return find_token(authorization, {token}) != nullptr;
  });
}

bool is_granted(crdt::ReadView& repository, const AdminToken& token) {
  const auto matches = [&](const AdminToken& granted) { return granted == token; };
  return find_valid_grant(repository, token.name, matches).has_value();
}

std::vector<AdminToken> granted_tokens(const crdt::Document& grants) {
  std::vector<AdminToken> tokens;
  for (const std::string& name : granted_names(grants)) {
    if (!kGrantedNames.contains(grants, name)) continue;
    std::ranges::move(tokens_of(grants, name), std::back_inserter(tokens));
  }
  return tokens;
}

std::optional<AdminRole> role_of_name(crdt::ReadView& repository, std::string_view name) {
  if (is_local_name(name)) return name == "operator" ? AdminRole::kOperator : AdminRole::kReader;
  if (!slack::is_name(name)) return std::nullopt;
  const auto grants = repository.document(slack::documents::kGrants.key());
  const std::vector<AdminToken> tokens =
      grants ? tokens_of(**grants, name) : std::vector<AdminToken>();
  return tokens.empty() ? std::nullopt : std::optional(tokens.front().role);
}

std::optional<json> list_grants(AdminContext& context, const AdminRequest& request) {
  const crdt::DocumentHandle grants = read_grants(context, request);
  if (grants == nullptr) return std::nullopt;
  slack::users::SharedReader reader(view_of_peer(context));
  json rows = json::array();
  for (GrantEntry& entry : read_grant_entries(*grants)) {
    entry.row["state"] = state_of(context.repository, entry);
    if (const std::string service = text_in(entry.row, "service"); !service.empty())
      entry.row["service"] =
          slack::oncall::present_name(reader, slack::oncall::kServiceKeys, service);
    rows.push_back(std::move(entry.row));
  }
  return std::make_optional(std::move(rows));
}

void serve_admins(AdminContext& context, const AdminRequest& request) {
  if (const auto rows = list_grants(context, request))
    answer(context, request, {{"admins", *rows}});
}

void serve_grant(AdminContext& context, const AdminRequest& request) {
  grant_token(context, request, request.body, json::object());
}

void grant_new_token(AdminContext& context, const AdminRequest& request, json body) {
  const bool routing_key = slack::true_at(body, "routing_key");
  if (routing_key && slack::role_named(text_in(body, "role")) != AdminRole::kAlerts) {
    return refuse(context, request, 400, R"(a routing key needs the role "alerts")");
  }
  const std::string secret = context.draw_secret();
  const std::string token =
      routing_key ? secret.substr(0, kRoutingKeyChars) : text_in(body, "name") + '.' + secret;
  body["hash"] = crdt::to_hex(gossip::view_of(hash_token(token)));
  grant_token(context, request, body, {{"token", token}});
}

void serve_new_token(AdminContext& context, const AdminRequest& request) {
  grant_new_token(context, request, request.body);
}

void serve_revoke(AdminContext& context, const AdminRequest& request) {
  if (const auto why = why_unwritable(context); !why.empty())
    return refuse(context, request, 503, why);
  const std::string name = text_in(request.body, "name");
  const crdt::DocumentHandle grants = read_grants(context, request);
  if (grants == nullptr) return;
  if (!slack::is_name(name) || grants->at(kGrantedNames.path(name)).empty()) {
    return refuse(context, request, 404,
                  "this peer knows no token with the name \"" + name +
                      "\"; run `muster admins list` to see the names");
  }
  const std::vector<GrantEntry> all = read_grant_entries(*grants);
  crdt::Record record = revocation_record(name, grants->version());
  // Reuses an existing record. A newer one would cover more grants, but could not make them valid.
  const Revocations before = revocations_of(context.repository, name);
  if (!before.records.empty()) record = before.records.front();
  const json granted_by_name = valid_names_granted_by(context.repository, all, name);
  const bool listed = kGrantedNames.contains(*grants, name);
  std::optional<slack::AuditEvent> event;
  if (listed && !before.any()) event = slack::AuditEvent{"token.revoke", name};
  change_grants(context, request, *grants,
                {{"name", name}, {"was", event ? "granted" : "revoked"}, {"gave", granted_by_name}},
                {record}, event, [&](crdt::Edit& edit) {
                  if (listed) kGrantedNames.revoke(edit, name);
                });
}

}  // namespace node
