#include "slack/workspace/persona/front/onboarding.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/runtime/work/key_scan.h"
#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/persona/model/problems.h"

namespace slack::persona {
namespace {

constexpr std::size_t kOnboardingsMax = 8;
constexpr int kOnboardingSlice = 64;  // Users.

RouteResponse user_error(int status, const Account& account, const std::string& message) {
  return error_response(status, "user " + account.user + message);
}

}  // namespace

std::size_t Onboarding::Job::apply(const UserEntry& entry, User& user) const {
  user.enroll();
  std::size_t count = 0;
  for (const auto& [emoji, wanted] : entry) {
    Pair& pair = user.pairs[emoji];
    const Pair old = pair;
    if (wanted.picture.empty()) {
      pair = {};
    } else {
      set_picture_source(pair, {request.origin, wanted.picture, id});
    }
    pair.name = wanted.name;
    if (pair.name != old.name || pair.picture.hash != old.picture.hash ||
        pair.incoming != old.incoming)
      ++count;
  }
  return count;
}

AuditEvent Onboarding::Job::audit_event() const {
  std::string ids;
  for (const auto& [user, entry] : request.file.users)
    ids.append(ids.empty() ? "" : ",").append(user);
  return {"persona.onboard",
          request.file.team,
          {{"users", std::to_string(request.file.users.size())},
           {"user_ids", ids},
           {"pairs", std::to_string(pairs)},
           {"changed", std::to_string(changed)}}};
}

void Onboarding::submit(OnboardRequest request) {
  if (jobs_.size() >= kOnboardingsMax) {
    return request.respond(error_response(429, "too many files are being onboarded; try again"));
  }
  jobs_.push_back({std::move(request), store_.new_id()});
}

void Onboarding::respond_with_warnings(const std::string& team, std::set<std::string> emoji,
                                       const RouteResponse& response, const Respond& respond) {
  if (response.status != 200) return respond(response);
  emoji_.review(team, std::move(emoji), [=](const std::vector<std::string>& warnings) {
    nlohmann::json body = nlohmann::json::parse(response.body);
    body["warnings"] = warnings;
    respond(json_response(body));
  });
}

std::optional<crdt::Instant> Onboarding::tick() {
  for (int i = 0; i < kOnboardingSlice && !jobs_.empty(); ++i) {
    if (auto response = step(jobs_.front())) {
      const OnboardRequest& request = jobs_.front().request;
      respond_with_warnings(request.file.team, custom_emoji_in(request.file), *response,
                            request.respond);
      jobs_.pop_front();
    }
  }
  if (jobs_.empty()) return std::nullopt;
  return context_.now().steady + work::kSlicePause;
}

std::optional<RouteResponse> Onboarding::step(Job& job) {
  const UsersFile& file = job.request.file;
  const auto next = file.users.upper_bound(job.last_user);
  if (next == file.users.end()) {
    job.last_user.clear();
    if (!std::exchange(job.checked, true) && !job.request.dry_run) return std::nullopt;
    return json_response({{"team", file.team},
                          {"dry_run", job.request.dry_run},
                          {"users", file.users.size()},
                          {"pairs", job.pairs},
                          {"changed", job.changed},
                          {"pending", job.pending},
                          {"consent_url", consent_url(context_.settings(), file.team)}});
  }
  job.last_user = next->first;
  const Account account{file.team, next->first};
  if (!job.checked) return check(job, account, next->second);
  if (!store_.update(account, [&](User& user) { job.apply(next->second, user); })) {
    return user_error(503, account, " could not be stored; send the file again");
  }
  // The entry is stored with the first user, so a file that a crash interrupts has one too.
  const bool changes = job.changed > 0 || job.enrolls;
  if (changes && !std::exchange(job.audited, true)) job.request.audit(job.audit_event());
  return std::nullopt;
}

std::optional<RouteResponse> Onboarding::check(Job& job, const Account& account,
                                               const UserEntry& entry) {
  auto user = store_.user(account);
  if (!user) return user_error(503, account, ": " + user.error().message);
  // An admin's file must not revive the consent that the user is withdrawing.
  const bool connected = !TokenStore(context_).access_token(account).empty();
  if (user->mode == Mode::kDisconnecting && connected) {
    return user_error(409, account, " is disconnecting; try again later, or leave the user out");
  }
  job.pairs += entry.size();
  const Mode mode = user->mode;
  job.changed += job.apply(entry, *user);
  job.enrolls = job.enrolls || user->mode != mode;
  if (user->pairs.size() > kPairsMax) {
    return user_error(400, account,
                      " would have more than " + std::to_string(kPairsMax) + " pairs");
  }
  for (const auto& [emoji, pair] : entry) {
    if (user->pairs[emoji].incoming && pair.picture.starts_with(kStoredScheme) &&
        !store_.picture(pair.picture.substr(kStoredScheme.size()))) {
      return user_error(400, account,
                        std::string(", emoji ")
                            .append(emoji)
                            .append(", picture: this cluster does not store it"));
    }
  }
  if (!connected) job.pending.push_back(account.user);
  return std::nullopt;
}

}  // namespace slack::persona
