// Keeps the pairs in step with a users.json in S3. See docs/design/personas.md.
//
// One peer polls. After each successful poll, it merges the file into the users who may differ from
// it: all of them if the file or a picture changed, and otherwise those whose documents changed.
// It never writes from an older poll, because another peer may have applied a newer file.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/backoff.h"
#include "slack/runtime/work/key_scan.h"
#include "slack/workspace/persona/follow/merge.h"
#include "slack/workspace/persona/follow/reader.h"
#include "slack/workspace/persona/follow/source.h"
#include "slack/workspace/persona/model/store.h"

namespace slack::persona {

class Follower final : public work::Worker {
 public:
  Follower(FeatureContext& context, PersonaStore& store) : context_(context), store_(store) {}

  [[nodiscard]] work::Prefixes follows() const override {
    return {kFollowDocument, documents::kPersonas.prefix, documents::kSlackToken.prefix};
  }
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // The first poll after a restart merges all users.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  enum class Phase { kResting, kPolling, kMerging };

  struct UserNotes {
    std::map<std::string, std::string> problems;  // By emoji, with the request of a failed import.
    std::set<std::string> missing_emoji;
  };

  // What the owner knows. It is dropped when the ownership or the source changes.
  struct Session {
    std::shared_ptr<FileReader> reader;
    Phase phase = Phase::kResting;
    crdt::Instant poll_at = crdt::Instant::min();
    std::set<std::string> touched{};  // Users whose documents changed since their last merge.
    std::map<std::string, UserNotes> notes{};  // By user.
    work::Attempts import_retries{};

    // Of the current pass.
    std::optional<work::KeyScan> scan{};
    std::set<std::string> due{};
    std::string request{};
    bool retries_imports = false;
    std::size_t changed = 0;
  };

  void on_polled(const crdt::Result<bool>& changed);
  void merge_slice();
  [[nodiscard]] FileMerge merge_for(const Account& account, bool connected) const;
  void merge_user(const std::string& id);
  [[nodiscard]] UserNotes review(const std::string& id, const FileMerge& merge, User& user) const;
  void finish_pass();

  FeatureContext& context_;
  PersonaStore& store_;
  Workspaces workspaces_{context_};
  bool source_known_ = false;
  std::optional<FollowSource> source_;
  std::optional<Session> session_;
};

}  // namespace slack::persona
