#include "node/admin/grants.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/planted.h"
#include "crdt/base/request_id.h"
#include "crdt/document/edit.h"
#include "crdt/document/path.h"
#include "crdt/types/mv_register.h"
#include "crdt/types/remove_wins_set.h"
#include "gossip/crypto/noise_keys.h"
#include "node/admin/audit.h"
#include "node/admin/revocation.h"
#include "slack/json/json_reader.h"
#include "slack/text/typed_text.h"

namespace node {
namespace {

using nlohmann::json;

constexpr std::string_view kToken = "token";

const crdt::RemoveWinsSet kWho("who");

crdt::MvRegister token_of(std::string_view name) {
  return crdt::MvRegister(crdt::child_path(kToken, name));
}

// The tokens beside each store are named after their roles.
bool is_local_name(std::string_view name) {
  return name == to_string(AdminRole::kReader) || name == to_string(AdminRole::kOperator);
}

std::optional<TokenHash> hash_in(std::string_view hex) {
  TokenHash hash{};
  const crdt::Bytes bytes = crdt::from_hex(hex);
  if (bytes.size() != hash.size()) return std::nullopt;
  std::copy(bytes.begin(), bytes.end(), hash.begin());
  return hash;
}

// What a value under "token/<name>" says; nothing where a peer wrote what is no such thing.
std::optional<AdminToken> token_in(std::string_view name, std::string_view value) {
  const std::size_t space = std::min(value.find(' '), value.size());
  const AdminRole role = slack::role_named(value.substr(0, space));
  const auto hash = hash_in(value.substr(std::min(space + 1, value.size())));
  if (role == AdminRole::kNobody || !hash) return std::nullopt;
  return AdminToken{std::string(name), role, *hash};
}

// Two where one name was granted on two sides of a split: each token is worth what it was given.
std::vector<AdminToken> tokens_of(const crdt::Document& grants, std::string_view name) {
  std::vector<AdminToken> tokens;
  const crdt::MvRegister granted = token_of(name);
  for (const crdt::Leaf* leaf : granted.values(grants)) {
    if (auto token = token_in(name, leaf->value)) tokens.push_back(std::move(*token));
  }
  return tokens;
}

// A member can write any leaf: what nobody could be granted is nobody's.
std::set<std::string> names_in(const crdt::Document& grants) {
  std::set<std::string> names;
  for_each_below(grants, kToken, [&](const auto&, const auto&, std::string_view rest) {
    std::string name = crdt::unescape_part(rest);
    if (slack::is_name(name) && token_of(name).winner(grants) != nullptr)
      names.insert(std::move(name));
  });
  return names;
}

// REQUIRES a name of names_in().
json row_of(const crdt::Document& grants, const std::string& name) {
  AdminRole role = AdminRole::kNobody;
  for (const AdminToken& token : tokens_of(grants, name)) {
    if (role != AdminRole::kOperator) role = token.role;
  }
  const crdt::MvRegister granted = token_of(name);
  return {{"name", name},
          {"role", to_string(role)},
          {"state", kWho.contains(grants, name) ? "granted" : "revoked"},
          {"granted_by", granted.winner(grants)->stamp.author}};
}

// A token that `by` granted, by the dot of its leaf.
struct Given {
  std::string by;
  crdt::Dot dot;
};

// How the token of a leaf came about, back to those beside the stores, which nobody granted and no
// member can revoke.
std::vector<Given> ways_to(const crdt::Document& grants, const crdt::Leaf& token) {
  std::vector<Given> ways;
  std::set<std::string> known;
  std::vector<std::string> left;
  const auto follow = [&](const crdt::Leaf& leaf) {
    const std::string& by = leaf.stamp.author;
    if (is_local_name(by)) return;
    ways.push_back({by, leaf.dot});
    if (slack::is_name(by) && known.insert(by).second) left.push_back(by);
  };
  follow(token);
  while (!left.empty()) {
    const crdt::MvRegister tokens = token_of(left.back());
    left.pop_back();
    for (const crdt::Leaf* leaf : tokens.values(grants)) follow(*leaf);
  }
  return ways;
}

// Whether nobody on those ways had been revoked before.
bool stands(crdt::Repository& repository, const std::vector<Given>& ways) {
  return std::all_of(ways.begin(), ways.end(), [&](const Given& given) {
    return revocations_of(repository, given.by).knew(given.dot);
  });
}

// A row of the list, and how each token of the name came about.
struct Granted {
  json row;
  std::vector<std::vector<Given>> ways;
};

std::vector<Granted> read_all(const crdt::Document& grants) {
  std::vector<Granted> all;
  for (const std::string& name : names_in(grants)) {
    Granted one{row_of(grants, name), {}};
    const crdt::MvRegister tokens = token_of(name);
    for (const crdt::Leaf* leaf : tokens.values(grants)) one.ways.push_back(ways_to(grants, *leaf));
    all.push_back(std::move(one));
  }
  return all;
}

std::string_view state_of(crdt::Repository& repository, const Granted& one) {
  const bool revoked = revocations_of(repository, one.row["name"].get<std::string>()).any();
  if (revoked || one.row["state"] == "revoked") return "revoked";
  const bool opens = std::any_of(one.ways.begin(), one.ways.end(),
                                 [&](const auto& ways) { return stands(repository, ways); });
  return opens ? "granted" : "void";
}

// Who has a token from `giver` that still opens something: it may be another way in of the giver's.
json given_by(crdt::Repository& repository, const std::vector<Granted>& all,
              const std::string& giver) {
  json names = json::array();
  for (const Granted& one : all) {
    const bool theirs = std::any_of(one.ways.begin(), one.ways.end(), [&](const auto& ways) {
      return !ways.empty() && ways.front().by == giver;
    });
    if (theirs && state_of(repository, one) == "granted") names.push_back(one.row["name"]);
  }
  return names;
}

// The document, or nullptr after a refusal. Valid until the repository's next call.
const crdt::Document* read_grants(AdminContext& context, const AdminRequest& request) {
  const auto document = context.repository.document(std::string(kGrantsKey));
  if (document) return *document;
  refuse(context, request, 503, document.error().message);
  return nullptr;
}

struct Fault {
  int status = 0;
  std::string why;
};

std::optional<Fault> fault_of_grant(const json& body, const crdt::Document& grants, bool revoked) {
  const std::string name = text_in(body, "name");
  if (!slack::is_name(name) || is_local_name(name)) {
    return Fault{
        400,
        "a name must have 1 to 64 letters, digits, dots, dashes and underscores, and cannot be "
        "\"reader\" or \"operator\""};
  }
  if (slack::role_named(text_in(body, "role")) == AdminRole::kNobody) {
    return Fault{400, R"("role" must be "reader", "responder", "alerts" or "operator")"};
  }
  if (!hash_in(text_in(body, "hash"))) {
    return Fault{400, "\"hash\" must be the token's hash, as 64 hexadecimal digits"};
  }
  if (!revoked && kWho.contains(grants, name)) {
    return Fault{409, name + " already has a token; revoke it, then grant one under another name"};
  }
  const bool again = crdt::planted(crdt::Bug::kRevokedGrantedAgain);
  if (revoked || (!grants.at(kWho.path(name)).empty() && !again)) {
    return Fault{409, name +
                          " was revoked permanently; grant a token under another name, such as " +
                          name + "-2"};
  }
  if (names_in(grants).size() >= kGrantsMax) {
    return Fault{409, "at most " + std::to_string(kGrantsMax) + " names can ever be granted"};
  }
  return std::nullopt;
}

// Stores `records` and the edit that `write` makes, and replies with `said` once the write concern
// is met. If the document is full, only the records are stored. There is no `event` if the request
// repeats an earlier one.
template <class Write>
void change(AdminContext& context, const AdminRequest& request, const crdt::Document& grants,
            json said, const std::vector<crdt::Record>& records,
            const std::optional<slack::AuditEvent>& event, Write write) {
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (!concern) return refuse(context, request, 400, concern.error().message);
  const std::string key(kGrantsKey);
  const std::string id = to_string(request.http.uuid);
  crdt::Edit edit(
      grants, context.repository.run(), {crdt::request_id_of({"admin", id}), request.caller.name},
      {context.now.wall.time_since_epoch().count()}, context.repository.previous_context(key));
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
  context.answer_when_held(request, *seq, *concern, std::move(said));
}

// Returns the token of `name` that `matches` accepts, unless it is revoked or void.
template <class Matches>
std::optional<AdminToken> find_valid_grant(crdt::Repository& repository, const std::string& name,
                                           Matches matches) {
  const auto grants = repository.document(std::string(kGrantsKey));
  if (!grants || !slack::is_name(name) || !kWho.contains(**grants, name)) return std::nullopt;
  const crdt::MvRegister tokens = token_of(name);
  for (const crdt::Leaf* leaf : tokens.values(**grants)) {
    auto token = token_in(name, leaf->value);
    if (!token || !matches(*token)) continue;
    const std::vector<Given> ways = ways_to(**grants, *leaf);
    const bool opens = !revocations_of(repository, name).any() && stands(repository, ways);
    return opens ? std::move(token) : std::nullopt;
  }
  return std::nullopt;
}

// `said` has further members of the response.
void grant_token(AdminContext& context, const AdminRequest& request, const json& body, json said) {
  if (const auto why = why_unwritable(context); !why.empty())
    return refuse(context, request, 503, why);
  const std::string name = text_in(body, "name");
  const bool revoked = revocations_of(context.repository, name).any();
  const crdt::Document* grants = read_grants(context, request);
  if (grants == nullptr) return;
  if (const auto fault = fault_of_grant(body, *grants, revoked)) {
    return refuse(context, request, fault->status, fault->why);
  }
  const std::string role = text_in(body, "role");
  const TokenHash hash = *hash_in(text_in(body, "hash"));
  const slack::AuditEvent event{"token.grant", name, {{"role", role}}};
  said.update({{"name", name}, {"role", role}});
  change(context, request, *grants, std::move(said), {}, event, [&](crdt::Edit& edit) {
    kWho.grant(edit, name);
    token_of(name).write(edit, role + " " + crdt::to_hex(gossip::view_of(hash)));
  });
}

}  // namespace

std::string name_of_token(crdt::Repository& repository, std::string_view token) {
  if (!is_routing_key(token)) return std::string(token.substr(0, token.rfind('.')));
  const auto grants = repository.document(std::string(kGrantsKey));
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

std::optional<AdminToken> find_granted(crdt::Repository& repository,
                                       std::string_view authorization) {
  const std::string name = name_of_token(repository, bearer_token(authorization));
  return find_valid_grant(repository, name, [&](const AdminToken& token) {
    return find_token(authorization, {token}) != nullptr;
  });
}

bool is_granted(crdt::Repository& repository, const AdminToken& token) {
  const auto matches = [&](const AdminToken& granted) { return granted == token; };
  return find_valid_grant(repository, token.name, matches).has_value();
}

std::vector<AdminToken> granted_tokens(const crdt::Document& grants) {
  std::vector<AdminToken> tokens;
  for (const std::string& name : names_in(grants)) {
    if (!kWho.contains(grants, name)) continue;
    std::ranges::move(tokens_of(grants, name), std::back_inserter(tokens));
  }
  return tokens;
}

std::optional<AdminRole> role_of_name(crdt::Repository& repository, std::string_view name) {
  if (is_local_name(name)) return name == "operator" ? AdminRole::kOperator : AdminRole::kReader;
  if (!slack::is_name(name)) return std::nullopt;
  const auto grants = repository.document(std::string(kGrantsKey));
  const std::vector<AdminToken> tokens =
      grants ? tokens_of(**grants, name) : std::vector<AdminToken>();
  return tokens.empty() ? std::nullopt : std::optional(tokens.front().role);
}

void serve_admins(AdminContext& context, const AdminRequest& request) {
  const crdt::Document* grants = read_grants(context, request);
  if (grants == nullptr) return;
  json rows = json::array();
  for (Granted& one : read_all(*grants)) {
    one.row["state"] = state_of(context.repository, one);
    rows.push_back(std::move(one.row));
  }
  answer(context, request, {{"admins", std::move(rows)}});
}

void serve_grant(AdminContext& context, const AdminRequest& request) {
  grant_token(context, request, request.body, json::object());
}

void serve_new_token(AdminContext& context, const AdminRequest& request) {
  const bool routing_key = slack::true_at(request.body, "routing_key");
  if (routing_key && slack::role_named(text_in(request.body, "role")) != AdminRole::kAlerts) {
    return refuse(context, request, 400, R"(a routing key needs the role "alerts")");
  }
  const std::string secret = context.draw_secret();
  const std::string token = routing_key ? secret.substr(0, kRoutingKeyChars)
                                        : text_in(request.body, "name") + '.' + secret;
  json body = request.body;
  body["hash"] = crdt::to_hex(gossip::view_of(hash_token(token)));
  grant_token(context, request, body, {{"token", token}});
}

void serve_revoke(AdminContext& context, const AdminRequest& request) {
  if (const auto why = why_unwritable(context); !why.empty())
    return refuse(context, request, 503, why);
  const std::string name = text_in(request.body, "name");
  const crdt::Document* grants = read_grants(context, request);
  if (grants == nullptr) return;
  if (!slack::is_name(name) || grants->at(kWho.path(name)).empty()) {
    return refuse(context, request, 404,
                  "this peer knows no token with the name \"" + name +
                      "\"; run `muster admins list` to see the names");
  }
  const std::vector<Granted> all = read_all(*grants);
  crdt::Record word = revocation(name, grants->context());
  // Later words knew more, and make nothing good of what the first did not know.
  const Revocations before = revocations_of(context.repository, name);
  if (!before.words.empty()) word = before.words.front();
  const json gave = given_by(context.repository, all, name);
  grants = read_grants(context, request);
  if (grants == nullptr) return;
  const bool in = kWho.contains(*grants, name);
  std::optional<slack::AuditEvent> event;
  if (in && !before.any()) event = slack::AuditEvent{"token.revoke", name};
  change(context, request, *grants,
         {{"name", name}, {"was", event ? "granted" : "revoked"}, {"gave", gave}}, {word}, event,
         [&](crdt::Edit& edit) {
           if (in) kWho.revoke(edit, name);
         });
}

}  // namespace node
