// Writes changes directly into the store of a stopped peer, to give a benchmark a long history.
#pragma once

#include <string>

#include "node/config/config.h"
#include "node/disk/journal_file.h"
#include "node/disk/lmdb_store.h"
#include "node/engine/write_behind.h"
#include "node/state/records.h"
#include "slack/domain/incident/model/events.h"
#include "slack/fake/chat_host.h"

namespace bench {

class StoreWriter {
 public:
  explicit StoreWriter(const std::string& config_file)
      : config_(node::load_config(config_file).value()) {
    store_.open().value();
    repository_.use(store_.begin());
    repository_.open().value();
    repository_.begin_epoch({1});
  }
  StoreWriter(const StoreWriter&) = delete;
  StoreWriter& operator=(const StoreWriter&) = delete;
  ~StoreWriter() { CHECK(store_.commit()); }

  [[nodiscard]] crdt::Repository& repository() { return repository_; }

  void apply(const crdt::Change& change) {
    constexpr std::uint64_t kRowsPerCommit = 5'000;
    if (repository_.apply(change).value().seq % kRowsPerCommit != 0) return;
    CHECK(store_.commit());
    repository_.use(store_.begin());
  }

  // Handles a slash command, and returns the number of events that it has added.
  std::size_t run(slack::SlashCommand command) {
    const std::string key = host_.key_of(command);
    command.id = crdt::request_id_of({key, std::to_string(repository_.head())});
    host_.context().clock.wall = command.signed_at;
    host_.context().self = repository_.epoch();
    const slack::fake::Served result =
        host_.serve(command, *repository_.document(key).value(), repository_.head() + 1);
    const auto activity = slack::incident::decode_activity(result.activity).value();
    apply({{{key, result.delta.value()}},
           {slack::incident::activity_record(key, activity),
            node::timeline_record(key, command.signed_at, command.id, result.entry)}});
    return activity.events.size();
  }

 private:
  slack::fake::ChatHost host_;
  node::Config config_;
  std::unique_ptr<node::LmdbStore> lmdb_ =
      node::LmdbStore::open(
          {config_.data_dir, config_.replica.gossip.cluster, config_.replica.name})
          .value();
  node::JournalFile journal_{config_.data_dir};
  node::WriteBehind store_{*lmdb_, journal_, {}};
  crdt::Repository repository_{{}, node::origin_of};
};

}  // namespace bench
