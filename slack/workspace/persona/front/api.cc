#include "slack/workspace/persona/front/api.h"

#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/sha256.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/persona/front/overview.h"
#include "slack/workspace/persona/input/emoji.h"
#include "slack/workspace/persona/model/picture_document.h"
#include "slack/workspace/persona/model/team_check.h"

namespace slack::persona {
namespace {

constexpr std::size_t kOnboardBytesMax = 1 << 20;        // `muster onboard` splits a larger file.
constexpr std::size_t kPictureUploadBytesMax = 1 << 20;  // A converted picture has up to 768 KiB.
constexpr std::size_t kCursorBytesMax = 2 * kSlackIdCharsMax + 1;

bool is_set(const Form& query, std::string_view flag) {
  const std::string value = to_lower(query.at(flag));
  return query.has(flag) && value != "0" && value != "false";
}

RouteResponse not_stored() {
  return error_response(503, "the change could not be stored; try another peer");
}

}  // namespace

std::vector<Route> PersonaApi::routes(const std::function<PersonaApi&()>& api) {
  const auto to = [&](void (PersonaApi::*serve)(const Call&), bool needs_team = false) {
    return [api, serve, needs_team](const RouteRequest& request, const Respond& respond) {
      auto call = read_call(request);
      if (!call) return respond(error_response(400, call.error().message));
      call->respond = respond;
      if (!needs_team) return (api().*serve)(*call);
      const std::string given = call->team;
      api().with_team(given, respond,
                      [api, serve, call = *std::move(call)](const std::string& team) mutable {
                        call.team = team;
                        (api().*serve)(call);
                      });
    };
  };
  const QueryNames of_pair{"team", "user", "emoji"};
  const QueryNames of_file{"team", "dry_run", "user", "emoji"};  // The last two have no effect.
  const QueryNames of_list{"team", "user", "after"};
  return {
      {"POST", "/onboard", Access::kPublic, "", to(&PersonaApi::onboard_as_admin), of_file,
       kOnboardBytesMax},
      {"POST", "/onboard", Access::kOperator, "Add the pairs in users.json; ?team&dry_run",
       to(&PersonaApi::onboard), of_file, kOnboardBytesMax},
      {"GET", "/personas", Access::kReader, "List users and their pairs; ?team&user&after",
       to(&PersonaApi::list), of_list},
      {"GET", "/personas/export", Access::kOperator,
       "Export the pairs as users.json; ?team&after&stored",
       to(&PersonaApi::export_pairs, /*needs_team=*/true), QueryNames({"team", "after", "stored"})},
      {"GET", "/personas/picture", Access::kReader, "Read a stored picture; ?hash",
       to(&PersonaApi::send_picture), QueryNames({"hash"})},
      {"POST", "/personas/picture", Access::kOperator, "Set a pair's picture; ?team&user&emoji",
       to(&PersonaApi::upload_picture, /*needs_team=*/true), of_pair, kPictureUploadBytesMax},
      {"POST", "/personas/remove", Access::kOperator, "Remove a pair or a user; ?team&user&emoji",
       to(&PersonaApi::serve_removal, /*needs_team=*/true), of_pair},
      {"GET", "/api/v1/personas", Access::kReader, "Same as /personas", to(&PersonaApi::list),
       of_list},
      {"GET", "/api/v1/personas/picture", Access::kReader, "Same as /personas/picture",
       to(&PersonaApi::send_picture), QueryNames({"hash"})},
  };
}

crdt::Result<PersonaApi::Call> PersonaApi::read_call(const RouteRequest& request) {
  Call call;
  std::string error;
  const auto read = [&](const std::string& name, std::string& into, const auto& parse) {
    if (!request.query.has(name)) return;
    const crdt::Result<std::string> value = parse(request.query.at(name));
    if (value) into = *value;
    if (!value) error = "parameter " + name + ": " + value.error().message;
  };
  read("team", call.team, [](auto text) { return parse_id(text, "TE"); });
  read("user", call.user, [](auto text) { return parse_id(text, "UW"); });
  read("emoji", call.emoji, parse_pair_key);
  if (!error.empty()) return crdt::Error(error);
  call.hash = to_lower(request.query.at("hash"));
  call.token = request.bearer_token;
  call.after = request.query.at("after").substr(0, kCursorBytesMax);
  call.dry_run = is_set(request.query, "dry_run");
  call.stored = is_set(request.query, "stored");
  call.from_operator = request.route.access != Access::kPublic;
  call.body = request.body;
  call.audit = request.audit;
  return call;
}

void PersonaApi::list(const Call& call) { call.respond(list_users(context_, call)); }

void PersonaApi::export_pairs(const Call& call) {
  call.respond(export_users(context_, call, call.stored));
}

void PersonaApi::send_picture(const Call& call) {
  const auto picture = store_.picture(call.hash);
  if (!picture) return call.respond(error_response(404, "no stored picture has this hash"));
  call.respond({200, picture_media_type(picture->bytes), picture->bytes});
}

void PersonaApi::with_team(const std::string& team, const Respond& respond,
                           const std::function<void(const std::string&)>& proceed) {
  if (!team.empty()) return proceed(team);
  workspaces_.find_default([=](const std::string& found) {
    if (!found.empty()) return proceed(found);
    respond(error_response(400, "name the workspace with --team or ?team="));
  });
}

void PersonaApi::onboard_as_admin(const Call& call) {
  admins_.authenticate(
      call.token, call.respond,
      [this, call = call](const std::string& own, const std::string& admin) mutable {
        if (!call.team.empty() && call.team != own) {
          return call.respond(error_response(403, "you may onboard only the users of " + own));
        }
        call.team = own;
        call.audit = [audit = call.audit, admin](AuditEvent event) {
          event.slack_user = admin;
          audit(event);
        };
        onboard(call);
      });
}

void PersonaApi::onboard(const Call& call) {
  auto file = parse_users_file(call.body, call.from_operator ? Sources::kOperator : Sources::kWeb);
  if (!file) return call.respond(error_response(400, file.error().message));
  const std::string team = call.team.empty() ? file->team : call.team;
  if (!file->team.empty() && file->team != team) {
    return call.respond(error_response(call.from_operator ? 400 : 403,
                                       "the file is for " + file->team + ", not for " + team));
  }
  const auto origin = call.from_operator ? PictureOrigin::kOperator : PictureOrigin::kUser;
  OnboardRequest request{*std::move(file), origin, call.dry_run, call.respond, call.audit};
  with_team(team, call.respond,
            [this, request = std::move(request)](const std::string& found) mutable {
              request.file.team = found;
              submit_if_allowed(std::move(request));
            });
}

void PersonaApi::submit_if_allowed(OnboardRequest request) {
  const std::string team = request.file.team;
  check_team(context_, workspaces_, team,
             [this, request = std::move(request)](const crdt::Result<void>& allowed) mutable {
               if (allowed) return onboarding_.submit(std::move(request));
               request.respond(error_response(400, allowed.error().message));
             });
}

void PersonaApi::upload_picture(const Call& call) {
  if (call.user.empty() || call.emoji.empty()) {
    return call.respond(error_response(400, "the parameters user and emoji are required"));
  }
  const auto converted = [this, account = Account{call.team, call.user}, emoji = call.emoji,
                          respond = call.respond,
                          audit = call.audit](const PictureOutcome& outcome) {
    if (!outcome.error.empty())
      return respond(error_response(outcome.temporary ? 503 : 422, outcome.error));
    onboarding_.respond_with_warnings(account.installation, {emoji},
                                      store_upload(account, emoji, outcome.picture, audit),
                                      respond);
  };
  context_.slack().convert_picture(call.team, {PictureOrigin::kUpload, call.body}, converted);
}

RouteResponse PersonaApi::store_upload(const Account& account, const std::string& emoji,
                                       const Picture& picture, const Audit& audit) {
  auto current = store_.user(account);
  if (!current) return not_stored();
  if (current->mode == Mode::kDisconnecting)
    return error_response(409, "the user is disconnecting; try again later");
  const Pair& old = current->pairs[emoji];
  if (current->pairs.size() > kPairsMax) {
    return error_response(400, "a user can have at most " + std::to_string(kPairsMax) + " pairs");
  }
  const std::string hash = sha256_hex(picture.bytes);
  const std::string request = store_.new_id();
  const auto assign = [&](User& user, const std::string&) {
    user.enroll();
    user.pairs[emoji] = {old.name, {hash, "", request}};
  };
  const bool unchanged = old.picture.hash == hash && !old.incoming && store_.picture(hash);
  if (!unchanged && !store_.add_picture(account, picture, assign)) return not_stored();
  if (!unchanged) audit({"persona.picture", account.name(), {{"emoji", emoji}}});
  return json_response({{"picture", std::string(kStoredScheme) + hash}});
}

RouteResponse PersonaApi::remove(const Call& call) {
  if (call.user.empty()) return error_response(400, "the parameter user is required");
  const Account account{call.team, call.user};
  const auto current = store_.user(account);
  if (!current) return not_stored();
  const Overview overview(context_, account, *current);
  const bool connected = overview.connected;
  bool found = false;
  const bool stored = store_.update(account, [&](User& user) {
    found = call.emoji.empty() ? connected || user.mode != Mode::kAbsent
                               : user.pairs.erase(call.emoji) > 0;
    if (found && call.emoji.empty())
      user.disconnect({overview.now, user.mode == Mode::kDisconnecting});
  });
  if (!stored) return not_stored();
  if (found) {
    call.audit({"persona.remove", account.name(), {{"emoji", call.emoji}}});
    return json_response({{"team", call.team}, {"user", call.user}});
  }
  return error_response(
      404, "user " + call.user + " of " + call.team +
               (call.emoji.empty() ? " is not onboarded" : " has no pair for " + call.emoji));
}

}  // namespace slack::persona
