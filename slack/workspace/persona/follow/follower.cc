#include "slack/workspace/persona/follow/follower.h"

#include <utility>

#include "slack/runtime/feature/documents.h"
#include "slack/runtime/work/wait_list.h"
#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/persona/follow/report.h"

namespace slack::persona {
namespace {

constexpr int kMergedUsersPerSlice = 32;
// A picture that cannot be decoded fails again, and one that S3 did not deliver may not.
constexpr std::chrono::hours kImportRetryMax{6};

std::string pair_problem(const std::string& user, const std::string& emoji,
                         const std::string& text) {
  return "user " + user + ", emoji " + emoji + ": " + text;
}

}  // namespace

bool Follower::changed(const work::Change& change) {
  if (change.key == kFollowDocument) source_known_ = false;
  if (!session_) return true;
  for (const std::string_view prefix :
       {documents::kPersonas.prefix, documents::kSlackToken.prefix}) {
    const auto account = Account::from_key(prefix, change.key);
    if (account && *account != account->bot() && account->installation == session_->reader->team())
      session_->touched.insert(account->user);
  }
  return true;
}

std::optional<crdt::Instant> Follower::tick() {
  const crdt::Instant now = context_.now().steady;
  if (!source_known_) {
    const auto stored = stored_follow_source(context_);
    source_ = stored ? *stored : std::nullopt;
    source_known_ = true;
    session_.reset();
  }
  if (!source_) return std::nullopt;
  if (!context_.owns(kFollowKey)) {
    session_.reset();
    return now + work::kPollEvery;
  }
  if (!session_) session_ = {std::make_shared<FileReader>(context_, workspaces_, *source_)};
  if (session_->phase == Phase::kResting && now >= session_->poll_at) {
    session_->phase = Phase::kPolling;
    session_->reader->poll([this](const crdt::Result<bool>& changed) { on_polled(changed); });
  }
  if (session_->phase == Phase::kMerging) merge_slice();
  if (session_->phase == Phase::kMerging) return now + work::kSlicePause;
  return session_->phase == Phase::kResting ? session_->poll_at : now + work::kPollEvery;
}

void Follower::on_polled(const crdt::Result<bool>& changed) {
  Session& session = *session_;
  const crdt::Instant now = context_.now().steady;
  session.poll_at = now + source_->every;
  session.phase = changed ? Phase::kMerging : Phase::kResting;
  if (!changed) {
    FollowReport report = read_follow_report(context_);
    if (report.url != source_->url()) return;
    report.error = changed.error().message;
    return publish_follow_report(context_, std::move(report));
  }
  session.due = std::exchange(session.touched, {});
  session.request = store_.new_id();
  session.changed = 0;
  if (*changed) {
    session.import_retries = {};
    session.scan.emplace(Account{session.reader->team(), ""}.key(documents::kPersonas.prefix));
    for (const auto& [id, entry] : session.reader->file().users) session.due.insert(id);
  }
  session.retries_imports = now >= session.import_retries.retry_at;
  if (!session.retries_imports) return;
  session.import_retries.fail(now, kImportRetryMax);
  for (const auto& [id, notes] : session.notes) session.due.insert(id);
}

void Follower::merge_slice() {
  Session& session = *session_;
  if (session.scan && !session.scan->done()) {
    for (const std::string& key : session.scan->next(context_))
      session.due.insert(key.substr(key.rfind('/') + 1));
    return;
  }
  for (int i = 0; i < kMergedUsersPerSlice && !session.due.empty(); ++i)
    merge_user(session.due.extract(session.due.begin()).value());
  if (session.due.empty()) finish_pass();
}

FileMerge Follower::merge_for(const Account& account, bool connected) const {
  const FileReader& reader = *session_->reader;
  const auto entry = reader.file().users.find(account.user);
  FileMerge merge{.listed = entry != reader.file().users.end(),
                  .connected = connected,
                  .request = session_->request,
                  .now = context_.slack_time()};
  if (!merge.listed) return merge;
  for (const auto& [emoji, pair] : entry->second)
    merge.pairs[emoji] = {pair.name, reader.pictures().locate(account.user, pair.picture)};
  return merge;
}

void Follower::merge_user(const std::string& id) {
  Session& session = *session_;
  const Account account{session.reader->team(), id};
  // A token that this peer cannot read still shows that its user has consented.
  const auto tokens = TokenStore(context_).read(account);
  const FileMerge merge = merge_for(account, !tokens || tokens->token.has_value());
  MergeResult result;
  UserNotes notes;
  const bool stored = store_.update(account, [&](User& user) {
    result = merge_file(merge, user);
    notes = review(id, merge, user);
  });
  for (const std::string& emoji : result.left_out) {
    notes.problems[emoji] =
        pair_problem(id, emoji, "a user can have at most " + std::to_string(kPairsMax) + " pairs");
  }
  if (stored) {
    session.changed += result.changed;
  } else {
    notes.problems[""] = "user " + id + ": the change could not be stored";
    session.touched.insert(id);
  }
  session.notes.erase(id);
  if (!notes.problems.empty() || !notes.missing_emoji.empty()) session.notes[id] = std::move(notes);
}

// Also restarts the failed imports if a retry is due. Their errors are reported until they succeed.
Follower::UserNotes Follower::review(const std::string& id, const FileMerge& merge,
                                     User& user) const {
  const auto earlier = session_->notes.find(id);
  UserNotes notes;
  for (const auto& [emoji, wanted] : merge.pairs) {
    if (!wanted.picture.error.empty())
      notes.problems[emoji] = pair_problem(id, emoji, wanted.picture.error);
    if (const std::string warning = user.emoji_warning(emoji); !warning.empty())
      notes.missing_emoji.insert(warning);
    const auto pair = user.pairs.find(emoji);
    if (pair == user.pairs.end()) continue;
    auto& incoming = pair->second.incoming;
    if (!incoming || incoming->origin != PictureOrigin::kOperator ||
        incoming->url != wanted.picture.url)
      continue;
    const std::string topic = emoji + incoming->request;
    if (!incoming->error.empty()) {
      notes.problems[topic] = pair_problem(id, emoji, incoming->error);
      if (session_->retries_imports) incoming->error.clear();
    } else if (earlier != session_->notes.end() && earlier->second.problems.contains(topic)) {
      notes.problems[topic] = earlier->second.problems.at(topic);
    }
  }
  return notes;
}

void Follower::finish_pass() {
  Session& session = *session_;
  session.phase = Phase::kResting;
  const FileReader& reader = *session.reader;
  const FollowReport old = read_follow_report(context_);
  FollowReport report{source_->url(), "", reader.etag(), old.applied_at,
                      reader.file().users.size()};
  if (session.changed > 0 || old.etag != report.etag || old.applied_at == crdt::WallTime{}) {
    report.applied_at = context_.cluster_time();
    context_.log({}, "applied " + report.url + " to " + reader.team() +
                         "; changed pairs: " + std::to_string(session.changed));
  }
  for (const auto& [id, entry] : reader.file().users) report.pairs += entry.size();
  std::set<std::string> missing_emoji;
  for (const auto& [id, notes] : session.notes) {
    for (const auto& [topic, problem] : notes.problems) report.problems.add(problem);
    missing_emoji.insert(notes.missing_emoji.begin(), notes.missing_emoji.end());
  }
  for (const std::string& warning : missing_emoji) report.missing_emoji.add(warning);
  publish_follow_report(context_, std::move(report));
}

}  // namespace slack::persona
