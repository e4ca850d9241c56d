// The background work for personas. Every peer indexes all users. The owner of a workspace also
// examines them, which gives each part of the work its turn.
#pragma once

#include <optional>

#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/key_scan.h"
#include "slack/workspace/persona/work/cleaner.h"
#include "slack/workspace/persona/work/emoji_checker.h"
#include "slack/workspace/persona/work/importer.h"
#include "slack/workspace/persona/work/notifier.h"
#include "slack/workspace/persona/work/photo_saver.h"

namespace slack::persona {

class Examiner final : public work::Worker {
 public:
  Examiner(FeatureContext& context, PersonaStore& store, EmojiCatalog& emoji)
      : bench_{context, store}, emoji_(emoji) {}

  [[nodiscard]] work::Prefixes follows() const override {
    return {documents::kPersonas.prefix, documents::kPicture.prefix, documents::kSlackToken.prefix,
            documents::kResponder.prefix};
  }
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // It scans the store after a restart.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  [[nodiscard]] Backlog backlog() const;

 private:
  void examine(const Account& account);
  void finish_request(const PersonaTurn& turn);
  void refill_queues();
  void report_sizes();

  Workbench bench_;
  EmojiCatalog& emoji_;
  Applier applier_{bench_};
  PhotoSaver photo_saver_{bench_};
  Importer importer_{bench_};
  Notifier notifier_{bench_};
  Cleaner cleaner_{bench_, applier_};
  work::KeyScan scan_{documents::kPersonas.prefix};
  std::optional<Directory::Totals> reported_;
};

}  // namespace slack::persona
