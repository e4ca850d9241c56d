#include "slack/workspace/persona/work/importer.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/persona/model/profile.h"
#include "slack/workspace/users/lookup.h"

namespace slack::persona {
namespace {

constexpr int kImportAttemptsMax = 5;  // About half a minute.
constexpr std::size_t kDownloadsRemembered = 1'024;
// Limits imports to 10 MB/s, which leaves room for incident traffic on the links between peers.
constexpr std::size_t kImportBytesPerMicrosecond = 10;

}  // namespace

std::string Importer::Job::download_id() const {
  return to_string(crdt::request_id_of({source.request, source.url}));
}

void Importer::advance(const PersonaTurn& turn) {
  const auto waiting = std::ranges::find_if(turn.user.pairs, [](const auto& entry) {
    return entry.second.incoming && entry.second.incoming->error.empty();
  });
  if (waiting == turn.user.pairs.end()) return;
  const Job job{turn.account, waiting->first, *waiting->second.incoming};
  // A user who has just submitted a picture goes before a bulk import.
  const bool bulk = job.source.origin == PictureOrigin::kOperator;
  if (bench_.agenda.may_try(job.account, attempts_[job.account]) &&
      bench_.agenda.enter(job.account, kImportLane, bulk ? turn.since : crdt::WallTime{})) {
    start(job);
  }
}

void Importer::start(const Job& job) {
  const std::string& url = job.source.url;
  if (url.starts_with(kStoredScheme)) {
    const auto picture = bench_.store.picture(url.substr(kStoredScheme.size()));
    return finish(job, picture ? PictureOutcome{*picture}
                               : PictureOutcome{{}, "it is no longer stored", true});
  }
  if (const auto shared = downloads_.find(job.download_id()); shared != downloads_.end()) {
    if (shared->second.empty()) return bench_.agenda.wake_after(job.account, work::kPollEvery);
    if (const auto picture = bench_.store.picture(shared->second)) return finish(job, {*picture});
  }
  if (downloads_.size() >= kDownloadsRemembered) downloads_.erase(downloads_.begin());
  downloads_[job.download_id()].clear();
  attempts_[job.account].running = true;
  bench_.agenda.occupy(job.account, kImportLane);
  url.empty() ? download_current_photo(job) : download(job, url);
}

void Importer::download(const Job& job, const std::string& url) {
  bench_.context.slack().convert_picture(
      job.account.installation, {job.source.origin, url},
      [this, job](const PictureOutcome& outcome) { finish(job, outcome); });
}

void Importer::download_current_photo(const Job& job) {
  const auto found = [this, job](const users::LookupResult& answer) {
    const ApiOutcome& outcome = answer.outcome;
    if (outcome.verdict != ApiVerdict::kDone) {
      return finish(
          job,
          {{}, "Slack did not return your profile (" + outcome.error + ")", outcome.transient()});
    }
    const Avatar avatar = read_avatar(child(child(outcome.json(), "user"), "profile"));
    if (avatar.url.empty()) return finish(job, {{}, "your profile has no photo"});
    download(job, avatar.url);
  };
  // Removing a persona must leave nothing about its user behind.
  users::lookup(
      bench_.context,
      {.installation = job.account.installation, .user = job.account.user, .recorded = false},
      found);
}

void Importer::finish(const Job& job, const PictureOutcome& outcome) {
  Agenda& agenda = bench_.agenda;
  agenda.vacate(job.account, kImportLane);
  agenda.pause(
      job.account, kImportLane,
      std::chrono::microseconds(outcome.picture.bytes.size() / kImportBytesPerMicrosecond));
  agenda.wake(job.account);
  downloads_.erase(job.download_id());
  // The attempt counts as failed until its result is stored.
  if (attempts_[job.account].fail(bench_.now()) < kImportAttemptsMax && outcome.temporary) return;
  if (store(job, outcome)) attempts_.erase(job.account);
}

bool Importer::store(const Job& job, const PictureOutcome& outcome) {
  auto current = bench_.store.user(job.account);
  if (!current) return false;
  if (current->pairs[job.emoji].incoming != job.source) return true;  // Edited in the meantime.
  if (!outcome.error.empty()) {
    bench_.context.warn("cannot use the picture of " + job.account.name() + " for " + job.emoji +
                        ": " + outcome.error);
    return bench_.store.update(
        job.account, [&](User& user) { user.pairs[job.emoji].incoming->error = outcome.error; });
  }
  const bool has_url =
      !is_in_slack(job.source.origin) && !job.source.url.starts_with(kStoredScheme);
  return bench_.store.add_picture(job.account, outcome.picture, [&](User& user, const auto& hash) {
    user.pairs[job.emoji].picture = {hash, has_url ? job.source.url : "", job.source.request};
    user.pairs[job.emoji].incoming.reset();
    if (has_url) downloads_[job.download_id()] = hash;
  });
}

}  // namespace slack::persona
