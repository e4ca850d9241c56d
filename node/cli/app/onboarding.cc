#include "node/cli/app/onboarding.h"

#include <algorithm>
#include <thread>

#include "node/cli/common/progress.h"

namespace node::cli {
namespace {

using nlohmann::json;

bool pair_has_picture(const slack::persona::UserEntry::value_type& pair) {
  return !pair.second.picture.empty();
}

}  // namespace

crdt::Result<void> Onboarding::check() {
  if (const auto resolved = client_.resolve_team(); !resolved) return resolved.error();
  report_.team = client_.team();
  if (local_.pictures.empty()) return post_batches(file_, /*dry_run=*/true);

  const auto listed = client_.list("", [this](const json& user) {
    for (const json& pair : user.at("pairs")) stored_.insert(pair.value("picture", ""));
  });
  if (!listed) return listed.error();
  for (const LocalPicture& picture : local_.pictures) set_picture(picture, picture.stored_name);

  // The peer refuses pictures that it does not have yet. In the dry run, their pairs carry the hash
  // as a name instead, so they still count as changed and towards the limit per user.
  slack::persona::UsersFile preview = file_;
  for (const LocalPicture& picture : local_.pictures) {
    if (stored_.contains(picture.stored_name)) continue;
    ++report_.uploaded;
    for (const auto& [user, emoji] : picture.pairs) {
      preview.users[user][emoji] = {.name = picture.stored_name};
    }
  }
  return post_batches(preview, /*dry_run=*/true);
}

crdt::Result<void> Onboarding::apply() {
  if (const auto uploaded = upload_pictures(); !uploaded) return uploaded.error();
  return post_batches(file_, /*dry_run=*/false);
}

crdt::Result<void> Onboarding::await_pictures(std::chrono::seconds timeout) {
  using Clock = std::chrono::steady_clock;
  std::size_t total = 0;
  for (const auto& [user, entry] : file_.users) {
    total += std::count_if(entry.begin(), entry.end(), pair_has_picture);
  }
  if (total == 0) return {};
  Progress progress("fetching pictures");
  auto deadline = Clock::now() + timeout;
  while (true) {
    const auto started = Clock::now();
    auto states = read_picture_states();
    if (!states) return states.error();
    if (states->fetching.size() < report_.fetching) deadline = Clock::now() + timeout;
    report_.fetching = states->fetching.size();
    report_.failures = std::move(states->failed);
    if (timeout.count() == 0) return {};
    progress.show(total - report_.fetching, total, 0);
    if (report_.fetching == 0 || Clock::now() >= deadline) {
      for (const PairRef& pair : states->fetching) {
        report_.failures.push_back({pair, "not fetched in time; the cluster keeps trying"});
      }
      return {};
    }
    // Listing a large workspace must leave most of the peer's time for other work.
    std::this_thread::sleep_for(std::chrono::milliseconds(100) + 4 * (Clock::now() - started));
  }
}

void Onboarding::set_picture(const LocalPicture& picture, const std::string& stored_name) {
  for (const auto& [user, emoji] : picture.pairs) file_.users[user][emoji].picture = stored_name;
}

crdt::Result<void> Onboarding::upload_pictures() {
  if (report_.uploaded == 0) return {};
  local_.spool->rewind();
  Progress progress("uploading pictures");
  std::size_t done = 0;
  std::size_t bytes_sent = 0;
  for (const LocalPicture& picture : local_.pictures) {
    const auto bytes = local_.spool->read();
    if (!bytes) return bytes.error();
    if (stored_.contains(picture.stored_name)) continue;
    const PairRef& pair = picture.pairs.front();
    const auto name = client_.upload(pair.user, pair.emoji, *bytes);
    if (!name) return crdt::Error(pair.describe(name.error().message));
    set_picture(picture, *name);  // A peer of another release may convert it differently.
    bytes_sent += bytes->size();
    progress.show(++done, report_.uploaded, bytes_sent);
  }
  return {};
}

crdt::Result<void> Onboarding::post_batches(const slack::persona::UsersFile& file, bool dry_run) {
  Progress progress(dry_run ? "checking users" : "writing users");
  std::size_t changed = 0;
  std::size_t done = 0;
  report_.pending.clear();
  for (auto next = file.users.begin(); next != file.users.end();) {
    json batch = json::object();
    for (std::size_t bytes = 0; next != file.users.end() && batch.size() < kBatchUsersMax; ++next) {
      json user = slack::persona::user_json(next->second);
      bytes += user.dump().size();
      if (bytes > kBatchBytesMax && !batch.empty()) break;
      batch[next->first] = std::move(user);
    }
    const auto answer = client_.onboard(batch, dry_run);
    if (!answer) return answer.error();
    changed += answer->at("changed").get<std::size_t>();
    for (const json& id : answer->at("pending")) report_.pending.push_back(id.get<std::string>());
    for (const std::string& warning : answer->value("warnings", std::vector<std::string>())) {
      // The dry run has already seen every emoji.
      if (dry_run && !std::ranges::contains(report_.warnings, warning)) {
        report_.warnings.push_back(warning);
      }
    }
    report_.consent_url = answer->value("consent_url", "");
    done += batch.size();
    progress.show(done, file.users.size(), 0);
  }
  // The real batches do not count the pairs that an upload has already changed.
  if (dry_run) report_.changed = changed;
  return {};
}

crdt::Result<Onboarding::PictureStates> Onboarding::read_picture_states() {
  PictureStates states;
  const auto listed = client_.list("", [&](const json& user) {
    const auto entry = file_.users.find(user.value("user", ""));
    if (entry == file_.users.end()) return;
    for (const auto& pair : entry->second) {
      if (!pair_has_picture(pair)) continue;
      const json current = user.at("pairs").value(pair.first, json::object());
      const std::string state = current.value("picture_state", "");
      const PairRef ref{entry->first, pair.first};
      if (state == "fetching") states.fetching.push_back(ref);
      if (state == "failed") states.failed.push_back({ref, current.value("picture_error", "")});
    }
  });
  if (!listed) return listed.error();
  return states;
}

}  // namespace node::cli
