#include "node/web/sessions.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "node/admin/apply.h"
#include "node/admin/audit.h"
#include "node/admin/caller.h"
#include "node/admin/local_sessions.h"
#include "node/admin/old_copy.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/people/people_list.h"
#include "slack/domain/sites/published.h"
#include "slack/features.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/route.h"

namespace node {
namespace {

using slack::SignInKind;

constexpr std::size_t kSubjectsPerPage = 500;
constexpr std::chrono::days kSessionRenewedEvery{1};
// The longest that browsers allow. The stored session decides when a sign-in ends.
constexpr std::chrono::days kSessionCookieLifetime{400};

// Returns the change's log row. `event` is read after `write` has run.
crdt::Result<std::uint64_t> edit_sign_ins(AdminContext& context, const AdminRequest& request,
                                          const std::string& key,
                                          const std::function<void(crdt::Edit&)>& write,
                                          const slack::AuditEvent* event = nullptr) {
  if (context.peer == nullptr) return crdt::Error(std::string(kReadOnlyRefusal));
  const auto document = context.repository.document(key);
  if (!document) return document.error();
  crdt::Edit edit(**document, context.repository.epoch(),
                  {crdt::request_id_of({"admin", to_string(request.http.uuid)}),
                   request.caller.name.substr(0, crdt::kAuthorBytesMax)},
                  {admin_time(context).time_since_epoch().count()},
                  context.repository.previous_version(key));
  write(edit);
  if (edit.empty()) return context.repository.head();
  crdt::Change change{{{key, edit.finish()}}, {}};
  if (event == nullptr) return context.apply(std::move(change));
  return apply_audited(context, request, std::move(change), *event);
}

// A browser names its page's origin in every POST, so this holds behind a TLS proxy too. Without
// its attribute, the cookie's path is the request's folder, with any prefix that a proxy removes.
std::pair<std::string, std::string> cookie_header(const AdminContext& context,
                                                  const AdminRequest& request,
                                                  const std::string& value,
                                                  std::chrono::seconds lifetime) {
  const bool secure = request.http.origin.starts_with("https://");
  const bool has_prefix = std::ranges::count(context.config.app.console_url, '/') > 2;
  return {"Set-Cookie", std::string(kSessionCookie) + '=' + value +
                            (has_prefix ? "" : "; Path=/api/v1") +
                            "; Max-Age=" + std::to_string(lifetime.count()) +
                            "; HttpOnly; SameSite=Strict" + (secure ? "; Secure" : "")};
}

nlohmann::json describe_caller(const slack::Caller& caller) {
  return {{"id", caller.actor()},
          {"name", caller.name},
          {"role", to_string(caller.role)},
          {"guest", caller.guest}};
}

nlohmann::json describe_session(AdminContext& context, const slack::Caller& caller) {
  const slack::ClusterView cluster = context.cluster();
  const SlackState slack = context.slack_state();
  return {{"user", describe_caller(caller)},
          {"from_page", caller.is_from_page},
          {"slack",
           {{"enabled", context.config.app.has_slack},
            {"unreachable", slack.unreachable},
            {"waiting", slack.waiting}}},
          {"peer",
           {{"name", context.config.name},
            {"peers", cluster.peers},
            {"reachable", cluster.reachable},
            {"read_only", context.peer == nullptr}}}};
}

// `link` is the link that the session replaces, if any.
void start_session(AdminContext& context, const AdminRequest& request, slack::SignIn session,
                   const std::optional<slack::Credential>& link) {
  const slack::Credential cookie{subject_of(session.caller), context.draw_secret()};
  session.expires = admin_time(context) + slack::kSessionLifetime;
  const auto row = edit_sign_ins(context, request, cookie.key(), [&](crdt::Edit& edit) {
    if (link && link->subject == kSetupLinkSubject) {
      add_sign_in(edit, SignInKind::kSpent, link->secret,
                  {{}, session.created, session.created + 2 * kSetupLinkLifetime});
    } else if (link) {
      remove_sign_in(edit, SignInKind::kLink, link->secret);
    }
    add_sign_in(edit, SignInKind::kSession, cookie.secret, session);
  });
  if (!row) return refuse(context, request, 503, row.error().message);
  context.effects.notices.push_back(
      {Level::kInfo, request.http.uuid, cookie.subject + " signed in to the console"});
  context.hold_reply(
      *row, {request.http.exchange,
             200,
             kJson,
             slack::json_text(describe_session(context, present_caller(context, session.caller))),
             false,
             {cookie_header(context, request, cookie.text(), kSessionCookieLifetime)}});
}

void sign_in_with_token(AdminContext& context, const AdminRequest& request, std::string_view text) {
  const auto token = find_valid_token(context, "Bearer " + std::string(slack::trim(text)));
  if (!token) return refuse(context, request, 401, "this token is unknown or has been revoked");
  if (token->role != AdminRole::kReader && !permits(slack::Access::kResponder, token->role)) {
    return refuse(context, request, 403,
                  crdt::concat("a token with the role ", to_string(token->role),
                               " is for programs, and cannot sign in"));
  }
  const crdt::WallTime now = admin_time(context);
  if (std::ranges::contains(context.config.admin_tokens, *token))
    return start_session(context, request, session_of_local_token(context.config, *token, now), {});
  start_session(context, request,
                {{token->role, token->name}, now, {}, {token->hash.begin(), token->hash.end()}},
                {});
}

// Returns nothing if the link is unknown, has expired or has been used.
crdt::Result<std::optional<slack::SignIn>> find_link(AdminContext& context,
                                                     const slack::Credential& link) {
  const crdt::WallTime now = admin_time(context);
  const auto signer = link.subject == kSetupLinkSubject
                          ? signer_of_setup_link(context.config, link, now)
                          : std::nullopt;
  if (!signer) {
    const auto document = context.repository.copy_of(link.key());
    if (!document) return document.error();
    return find_sign_in(*document, SignInKind::kLink, link.secret, now);
  }
  const slack::SignIn session = session_of_local_token(context.config, *signer, now);
  const auto document =
      context.repository.copy_of(slack::Credential{subject_of(session.caller), {}}.key());
  if (!document) return document.error();
  const bool is_spent = find_sign_in(*document, SignInKind::kSpent, link.secret, now).has_value();
  return is_spent ? std::nullopt : std::optional(session);
}

// Returns whether the browser has a full session of the person whom a page's link would sign in.
// The link is then used up, and takes no rights away.
bool keep_full_session(AdminContext& context, const AdminRequest& request,
                       const slack::Credential& link, const slack::Caller& paged) {
  Identity present;
  if (!paged.is_from_page || identify(context, request.http, present) ||
      present.caller.is_from_page || present.caller.user != present_caller(context, paged).user)
    return false;
  // After a failure, the link expires within minutes.
  std::ignore = edit_sign_ins(context, request, link.key(), [&](crdt::Edit& edit) {
    remove_sign_in(edit, SignInKind::kLink, link.secret);
  });
  answer(context, request, describe_session(context, present.caller));
  return true;
}

void sign_in_with_link(AdminContext& context, const AdminRequest& request, std::string_view text) {
  const auto link = slack::Credential::parse(slack::trim(text));
  const auto stored = link ? find_link(context, *link) : std::optional<slack::SignIn>();
  if (!stored) return refuse(context, request, 503, stored.error().message);
  const std::optional<slack::SignIn>& found = *stored;
  if (found && is_deactivated(context, found->caller))
    return refuse(context, request, 401, kDeactivatedRefusal);
  if (found && found->needs_press && slack::true_at(request.body, "automatic"))
    return refuse(context, request, 409, "this link needs a press of its button");
  if (found && link && keep_full_session(context, request, *link, found->caller)) return;
  if (found) return start_session(context, request, *found, link);
  refuse(context, request, 401, "this link has expired or has been used; get a new one");
}

// A session from a peer's own token is not renewed, because that peer may be gone.
void renew_session(AdminContext& context, const AdminRequest& request) {
  const auto cookie = session_credential(request.http);
  if (!cookie || !request.token.name.empty()) return;
  const auto document = context.repository.copy_of(cookie->key());
  const crdt::WallTime now = admin_time(context);
  auto session =
      document ? find_sign_in(*document, SignInKind::kSession, cookie->secret, now) : std::nullopt;
  if (!session) return;
  if (session->caller.user.empty() ? session->token_hash.empty() : !session->is_renewable) return;
  if (session->expires + kSessionRenewedEvery > now + slack::kSessionLifetime) return;
  session->expires = now + slack::kSessionLifetime;
  // A failure leaves the session as it is, and the next request tries again.
  std::ignore = edit_sign_ins(context, request, cookie->key(), [&](crdt::Edit& edit) {
    add_sign_in(edit, SignInKind::kSession, cookie->secret, *session);
  });
}

}  // namespace

void serve_sign_in(AdminContext& context, const AdminRequest& request) {
  if (!request.http.csrf) return refuse(context, request, 403, kCsrfRefusal);
  const std::string token = text_in(request.body, "token");
  const std::string link = text_in(request.body, "link");
  if (token.empty() == link.empty()) {
    return refuse(context, request, 400, "the body needs either \"token\" or \"link\"");
  }
  if (refuse_with_old_copy(context, request)) return;
  if (!knows_grants(context)) {
    return refuse(context, request, 503, "this peer cannot check sign-ins now; try another peer");
  }
  token.empty() ? sign_in_with_link(context, request, link)
                : sign_in_with_token(context, request, token);
}

// Unlike a setup link, this one is stored, so every peer accepts it.
void serve_operator_link(AdminContext& context, const AdminRequest& request) {
  if (!std::ranges::contains(context.config.admin_tokens, request.token))
    return refuse(context, request, 403, "this needs the peer's own operator.token");
  if (refuse_with_old_copy(context, request)) return;
  slack::SignIn session =
      session_of_local_token(context.config, request.token, admin_time(context));
  session.expires = session.created + kSetupLinkLifetime;
  const slack::Credential link{subject_of(session.caller), context.draw_secret()};
  const auto row = edit_sign_ins(context, request, link.key(), [&](crdt::Edit& edit) {
    add_sign_in(edit, SignInKind::kLink, link.secret, session);
  });
  if (!row) return refuse(context, request, 503, row.error().message);
  context.hold_reply(
      *row, {request.http.exchange, 200, kJson, slack::json_text({{"link", link.text()}})});
}

void serve_session(AdminContext& context, const AdminRequest& request) {
  renew_session(context, request);
  answer(context, request, describe_session(context, request.caller));
}

void serve_sign_in_methods(AdminContext& context, const AdminRequest& request) {
  const slack::AppSettings& app = context.config.app;
  const auto place = slack::sites::place_with_host(context.documents, request.http.host);
  nlohmann::json methods =
      slack::sign_in_methods(app, place ? place->url : slack::sites::console_url(app));
  // The key that signs requested links derives from the cluster secret.
  if (!context.config.gossip.cluster_secret)
    methods.update({{"email", false}, {"sms", false}, {"push", false}});
  answer(context, request, methods);
}

void serve_sign_out(AdminContext& context, const AdminRequest& request) {
  const auto cookie = session_credential(request.http);
  if (!cookie) return refuse(context, request, 400, "the request has no session cookie");
  const auto row = edit_sign_ins(context, request, cookie->key(), [&](crdt::Edit& edit) {
    slack::end_session(edit, cookie->secret);
  });
  if (!row) return refuse(context, request, 503, row.error().message);
  context.hold_reply(*row, {request.http.exchange,
                            200,
                            kJson,
                            "{}",
                            false,
                            {cookie_header(context, request, "", std::chrono::seconds(0))}});
}

void serve_sign_ins(AdminContext& context, const AdminRequest& request) {
  const std::string prefix = slack::documents::kSignIns.key();
  const std::vector<std::string> keys = context.repository.document_keys(
      prefix, prefix + std::string(request.query.at("after")), kSubjectsPerPage);
  nlohmann::json page = {{"sign_ins", nlohmann::json::array()},
                         {"invitations", nlohmann::json::array()},
                         {"next", nullptr}};
  for (const std::string& key : keys) {
    const auto document = context.repository.copy_of(key);
    if (!document) return refuse(context, request, 503, document.error().message);
    for (const slack::SignIn& one :
         slack::list_sessions(*document, admin_time(context), SignInKind::kInvitation)) {
      page["invitations"].push_back({{"subject", key.substr(prefix.size())},
                                     {"user", describe_caller(present_caller(context, one.caller))},
                                     {"expires_at", slack::timestamp_text(one.expires)}});
    }
    auto sessions = slack::list_sessions(*document, admin_time(context));
    std::erase_if(sessions, [&](const auto& one) {
      return !token_still_granted(context, one) || is_deactivated(context, one.caller);
    });
    if (sessions.empty()) continue;
    page["sign_ins"].push_back(
        {{"subject", key.substr(prefix.size())},
         {"user", describe_caller(present_caller(context, sessions.back().caller))},
         {"sessions", sessions.size()},
         {"signed_in_at", slack::timestamp_text(sessions.back().created)},
         {"expires_at", slack::timestamp_text(sessions.back().expires)}});
  }
  if (keys.size() == kSubjectsPerPage) page["next"] = keys.back().substr(prefix.size());
  answer(context, request, page);
}

// A subject without a document is accepted: it may have signed in on another side of a partition.
void serve_revoke_sign_ins(AdminContext& context, const AdminRequest& request) {
  const std::string& subject = request.rest;
  const auto named = slack::Credential::parse(subject + '.');
  if (!named || !(subject.starts_with("user-") || subject.starts_with("token-"))) {
    return refuse(context, request, 400, "the subject must be user-ID or token-NAME");
  }
  if (context.peer == nullptr) return refuse(context, request, 503, kReadOnlyRefusal);
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (!concern) return refuse(context, request, 400, concern.error().message);
  std::size_t ended = 0;
  std::set<std::string> subjects{subject};
  if (subject.starts_with("user-")) {
    slack::users::PeopleList people{slack::users::SharedReader(view_of_peer(context))};
    for (const std::string& id : people.ids_of(subject.substr(subject.find('-') + 1)))
      subjects.insert(slack::subject_of({.user = id}));
  }
  crdt::Result<std::uint64_t> row = context.repository.head();
  for (const std::string& one : subjects) {
    slack::AuditEvent event{"signin.revoke", one};
    const auto revoke = [&](crdt::Edit& edit) {
      const std::size_t count = slack::list_sessions(edit.document(), admin_time(context)).size();
      ended += count;
      event.details.emplace_back("sessions", std::to_string(count));
      slack::revoke_sign_ins(edit);
    };
    row = edit_sign_ins(context, request, slack::Credential{one, {}}.key(), revoke, &event);
    if (!row) return refuse(context, request, 503, row.error().message);
  }
  context.answer_when_replicated(request, *row, *concern, {{"subject", subject}, {"ended", ended}});
}

}  // namespace node
