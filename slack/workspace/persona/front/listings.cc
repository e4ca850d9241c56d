#include "slack/workspace/persona/front/listings.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/runtime/feature/documents.h"
#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/persona/front/overview.h"

namespace slack::persona {
namespace {

using nlohmann::json;
using UserVisitor = std::function<void(const Account&, const User&, const crdt::Document&)>;

constexpr std::size_t kUsersPerPage = 250;  // A few milliseconds of work.

// Includes the users who have connected but have no pair yet. Accounts sort like their keys.
std::set<Account> accounts_of_page(FeatureContext& context, const Selection& selection) {
  const std::string start = selection.team.empty() ? "" : selection.team + '/' + selection.user;
  std::set<Account> accounts;
  for (const std::string_view kind : {documents::kPersonas.prefix, documents::kSlackToken.prefix}) {
    const std::string prefix(kind);
    for (const auto& key :
         context.document_keys(prefix + start, prefix + selection.after, kUsersPerPage)) {
      if (const auto account = Account::from_key(kind, key)) accounts.insert(*account);
    }
  }
  while (accounts.size() > kUsersPerPage) accounts.erase(std::prev(accounts.end()));
  return accounts;
}

// Visits one page. Returns the cursor of the next one, or "" at the end.
crdt::Result<std::string> visit_page(FeatureContext& context, const Selection& selection,
                                     const UserVisitor& visit) {
  const std::set<Account> accounts = accounts_of_page(context, selection);
  for (const Account& account : accounts) {
    if (account == account.bot() || (!selection.user.empty() && account.user != selection.user))
      continue;
    const auto document = context.copy_of(account.key(documents::kPersonas.prefix));
    if (!document) return document.error();
    const User user = read_user(*document);
    if (user.mode != Mode::kAbsent || !TokenStore(context).access_token(account).empty())
      visit(account, user, *document);
  }
  return accounts.size() < kUsersPerPage ? "" : accounts.rbegin()->name();
}

json pair_json(const Pair& pair, const std::string& warning) {
  const std::string error = pair.incoming ? pair.incoming->error : "";
  const char* import_state = error.empty() ? "fetching" : "failed";
  return {
      {"name", pair.name},
      {"picture", pair.picture.hash.empty() ? "" : std::string(kStoredScheme) + pair.picture.hash},
      {"picture_state", pair.incoming ? import_state : ""},
      {"picture_error", error},
      {"warning", warning}};
}

json overview_json(const Account& account, const Overview& overview) {
  const User& user = overview.user;
  json pairs = json::object();
  for (const auto& [emoji, pair] : user.pairs)
    pairs[emoji] = pair_json(pair, user.emoji_warning(emoji));
  const auto own_name = user.history.state().halves[kName];
  const char* queue = user.request.queue == Queue::kRequest ? "request" : "dead_letter";
  return {{"team", account.installation},
          {"user", account.user},
          {"name", own_name.has_own() ? own_name.own : user.history.latest().values[kName]},
          {"state", overview.state()},
          {"emoji", user.history.latest().emoji},
          {"queue", user.request.queue == Queue::kNone ? "" : queue},
          {"error", overview.problems.empty() ? "" : overview.problems.front().text},
          {"pairs", pairs}};
}

}  // namespace

RouteResponse list_users(FeatureContext& context, const Selection& selection) {
  json users = json::array();
  const auto next =
      visit_page(context, selection, [&](const auto& account, const auto& user, const auto&) {
        users.push_back(overview_json(account, {context, account, user}));
      });
  if (!next) return error_response(503, next.error().message);
  return json_response({{"users", users}, {"next", *next}});
}

RouteResponse export_users(FeatureContext& context, const Selection& selection,
                           bool prefer_stored) {
  json file = {{"users", json::object()}};
  std::chrono::seconds updated{0};
  const auto next = visit_page(
      context, selection, [&](const auto& account, const User& user, const auto& document) {
        if (user.mode == Mode::kDisconnecting || user.mode == Mode::kAbsent) return;
        file["users"][account.user] = user_json(user.exported(prefer_stored));
        updated = std::max(updated, pairs_updated_at(document));
      });
  if (!next) return error_response(503, next.error().message);
  file["lastUpdatedAt"] = std::to_string(updated.count());
  if (!next->empty()) file["next"] = *next;
  return json_response(file);
}

}  // namespace slack::persona
