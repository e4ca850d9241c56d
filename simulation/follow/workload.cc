#include "simulation/follow/workload.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>

#include "slack/base/text/sha256.h"
#include "slack/runtime/feature/documents.h"
#include "slack/workspace/persona/follow/source.h"
#include "slack/workspace/persona/model/user.h"

namespace simulation {
namespace {

constexpr std::uint64_t kFileUsers = 3;
constexpr const char* kKeptUser = "UF1";  // Always in the file. It also gets an operator's pair.
constexpr const char* kOwnEmoji = ":coffee:";
constexpr const char* kBrokenName = "from-a-broken-file";
constexpr const char* kFollowConfig = R"({"follow": "s3://personas/", "every_seconds": 5})";
constexpr Duration kFileEditEvery = 8s;
constexpr Duration kFilePoll = 10s;
constexpr Duration kFileAppliedWithin = 30min;  // Failed imports are retried with a backoff.

std::string file_user(std::uint64_t index) { return "UF" + std::to_string(index + 1); }

}  // namespace

bool FollowWorkload::runs_in(const Options& options) {
  return options.personas > 0 && RandomStream(options.seed, "follows a file").chance(1, 2);
}

void FollowWorkload::schedule() {
  if (!runs_in(options_)) return;
  for (std::uint64_t i = 0; i < kFileUsers; ++i) cluster_.api().slack().users().add({file_user(i)});
  cluster_.api().bucket().page_size = 2;
  file_[kKeptUser];
  publish(false);
  scheduler_.at(1s, [this] { operate("PUT", "/config/incident/personas", kFollowConfig, {}); });
  scheduler_.at(options_.length / 2, [this] {
    const nlohmann::json own = {{kKeptUser, {{kOwnEmoji, {{"name", "own"}}}}}};
    operate("POST", "/onboard", own.dump(), {});
  });
  for (Time at = 2s; at < options_.length; at += 1ms + random_.exponential(kFileEditEvery))
    scheduler_.at(at, [this] { edit(); });
}

void FollowWorkload::edit() {
  const std::string user = file_user(random_.below(kFileUsers));
  const std::string emoji = random_.chance(1, 2) ? ":house:" : ":fire:";
  const std::string key = user + '/' + std::to_string(random_.below(2)) + ".png";
  const std::uint64_t percent = random_.below(100);
  if (percent < 30) {
    file_[user][emoji][0] = "name-" + std::to_string(random_.below(3));
  } else if (percent < 55) {
    file_[user][emoji][1] = key;
    if (!picture_labels_.contains(key)) replace_picture(key);
  } else if (percent < 70) {
    replace_picture(key);
  } else if (percent < 75) {
    cluster_.api().bucket().objects.erase(key);
  } else if (percent < 90) {
    file_[user].erase(emoji);
  } else if (user != kKeptUser) {
    file_.erase(user);
  }
  publish(random_.chance(1, 8));
}

void FollowWorkload::replace_picture(const std::string& key) {
  const std::string label = picture_labels_[key] = "followed-" + std::to_string(++drawn_);
  labels_[slack::sha256_hex(picture_of_label(label))] = label;
  cluster_.api().bucket().objects[key] = picture_of_label(label);
}

void FollowWorkload::publish(bool broken) {
  nlohmann::json users = nlohmann::json::object();
  for (const auto& [user, pairs] : file_) {
    users[user] = nlohmann::json::object();
    for (const auto& [emoji, look] : pairs)
      users[user][emoji] = {{"name", look[0]}, {"picture", look[1]}};
  }
  if (broken) {
    published_broken_ = true;
    users[kKeptUser][":house:"]["name"] = kBrokenName;
    users["UF9"][":house:"]["nmae"] = "misspelled";
  }
  cluster_.api().bucket().objects["users.json"] = nlohmann::json{{"users", users}}.dump();
}

void FollowWorkload::operate(const std::string& method, const std::string& target,
                             const std::string& body,
                             const std::function<void(const std::string&)>& then) {
  ++open_;
  const auto ended =
      [=, this, over = std::make_shared<bool>()](const std::optional<node::HttpReply>& reply) {
        if (std::exchange(*over, true)) return;
        const bool done = reply && (reply->status == 200 || reply->status == 404);
        if (done && then) then(reply->body);
        scheduler_.after(done ? 0s : 2s, [=, this] {
          --open_;
          if (!done) operate(method, target, body, then);
        });
      };
  scheduler_.after(2min, [ended] { ended(std::nullopt); });  // Longer than a node is paused.
  constexpr std::uint64_t kUuidHigh = 0xF0110;
  cluster_.machine(cluster_.placement().route(random_.below(cluster_.size())))
      .process()
      .request({.uuid = {kUuidHigh, ++drawn_},
                .listener = node::Listener::kAdmin,
                .method = method,
                .target = target,
                .authorization = std::string("Bearer ") + kOperatorToken,
                .body = method == "PUT" ? R"({"value": )" + body + '}' : body},
               ended);
}

std::optional<Failure> FollowWorkload::check_peer(NodeIndex node) {
  if (!runs_in(options_)) return std::nullopt;
  if (published_broken_) coverage_.ran(Check::kBrokenFileChangesNothing);
  for (const auto& [key, value] : cluster_.machine(node).disk().contents()) {
    if (!value.contains(kBrokenName)) continue;
    return Failure{Check::kBrokenFileChangesNothing, std::string("on ") + letter_of(node)};
  }
  return std::nullopt;
}

std::string FollowWorkload::difference(PersonaListing listing, bool needs_own_pair) const {
  if (listing[kKeptUser].pairs.erase(kOwnEmoji) == 0 && needs_own_pair)
    return "the operator's pair is gone";
  for (std::uint64_t i = 0; i < kFileUsers; ++i) {
    const std::string id = file_user(i);
    const ListedUser& user = listing[id];
    if (user.state != (file_.contains(id) ? "pending" : "")) return id + " is " + user.state;
    if (!file_.contains(id)) continue;
    if (user.pairs.size() != file_.at(id).size()) return id + " has other pairs";
    for (const auto& [emoji, look] : file_.at(id)) {
      const Look wanted{look[0], look[1].empty() ? "" : picture_labels_.at(look[1])};
      const auto pair = user.pairs.find(emoji);
      if (pair == user.pairs.end() || pair->second.look != wanted)
        return std::string(id).append(" differs in ").append(emoji);
    }
  }
  return "";
}

std::string FollowWorkload::await_file(const Pass& pass, bool needs_own_pair) {
  const auto body = std::make_shared<std::string>();
  std::string wrong;
  for (const Time until = scheduler_.now() + kFileAppliedWithin; scheduler_.now() < until;) {
    if (open_ == 0) operate("GET", "/personas", "", [body](const auto& text) { *body = text; });
    pass(kFilePoll);
    const auto listing = parse_listing(std::exchange(*body, ""), labels_);
    wrong = listing ? difference(*listing, needs_own_pair) : "requests are not answered";
    if (wrong.empty()) break;
  }
  return wrong;
}

std::optional<Failure> FollowWorkload::audit(const Pass& pass, const AffectedDocuments& affected) {
  if (!runs_in(options_)) return std::nullopt;
  if (affected.lost.contains(slack::persona::kFollowDocument)) {
    operate("PUT", "/config/incident/personas", kFollowConfig, {});
  }
  const bool own_pair_lost = std::ranges::any_of(affected.lost, [](const std::string& key) {
    return slack::documents::kPersonas.has(key) && key.ends_with(std::string("/") + kKeptUser);
  });
  const bool needs_own_pair = coverage_.runs_unless(own_pair_lost, Check::kPairsEqualFollowedFile);
  for (const auto& [user, pairs] : file_)
    coverage_.ran(Check::kPairsEqualFollowedFile, pairs.size());
  for (const auto& [key, label] : picture_labels_)
    cluster_.api().bucket().objects[key] = picture_of_label(label);
  publish(false);
  if (const std::string wrong = await_file(pass, needs_own_pair); !wrong.empty())
    return Failure{Check::kPairsEqualFollowedFile, wrong};
  operate("POST", std::string("/personas/remove?user=") + kKeptUser + "&emoji=coffee", "", {});
  coverage_.ran(Check::kUsersLeaveWithFollowedFile, file_.size());
  file_.clear();
  publish(false);
  if (const std::string wrong = await_file(pass, false); !wrong.empty())
    return Failure{Check::kUsersLeaveWithFollowedFile, wrong};
  return std::nullopt;
}

}  // namespace simulation
