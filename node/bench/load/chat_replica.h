// One replica's in-memory copy of an incident channel, changed by real `/ir` commands. Benchmarks
// use it to fill stores and to measure command handling.
#pragma once

#include <memory>
#include <string>

#include "crdt/base/check.h"
#include "crdt/document/document.h"
#include "crdt/repository/repository.h"
#include "slack/fake/chat_host.h"

namespace node::bench {

inline constexpr crdt::WallTime kChannelNow{std::chrono::seconds(1'763'680'000)};

inline slack::SlashCommand channel_command(const std::string& text, std::uint64_t trigger,
                                           const std::string& channel = "C001000000") {
  slack::SlashCommand command;
  command.team_id = "T0MUSTER";
  command.channel_id = channel;
  command.user_id = "U002000000";
  command.user_name = "ann";
  command.command = "/ir";
  command.text = text;
  command.signed_at = kChannelNow;
  command.id = crdt::request_id_of(
      {"A0MUSTER", command.team_id, "1763680000000.738474920." + std::to_string(trigger)});
  return command;
}

class ChatReplica {
 public:
  explicit ChatReplica(std::uint64_t replica) : self_{replica} {}

  const crdt::Document& document() const { return document_; }
  crdt::ReplicaId self() const { return self_; }

  // Returns the result of `/ir text` without applying it.
  slack::fake::Served handle(const std::string& text, std::uint64_t trigger) const {
    return handle(channel_command(text, trigger));
  }
  slack::fake::Served handle(const slack::SlashCommand& command) const {
    slack::fake::Context& context = host_->context();
    context.self = self_;
    context.previous = previous_;
    context.clock.wall = kChannelNow;
    return host_->serve(command, document_);
  }

  // REQUIRES that the command changes something.
  crdt::Delta change(const std::string& text, std::uint64_t trigger) {
    slack::fake::Served result = handle(text, trigger);
    CHECK(result.delta.has_value());
    CHECK(document_.apply(*result.delta) == crdt::Applied::kApplied);
    previous_ = document_.version();
    return std::move(*result.delta);
  }

  void add_tasks(std::uint64_t count, std::uint64_t first_trigger) {
    for (std::uint64_t i = 0; i < count; ++i) {
      change("add replica lag on db-" + std::to_string(i) + " grows, look at the orders table " +
                 "<@U003|sam> !red",
             first_trigger + i);
    }
  }

  void take(const crdt::Delta& delta) { CHECK(document_.apply(delta) != crdt::Applied::kGap); }
  void learn_from(const ChatReplica& other) {
    CHECK(document_.merge(other.document_.fragment(document_.version())).has_value());
  }

 private:
  std::shared_ptr<slack::fake::ChatHost> host_ = std::make_shared<slack::fake::ChatHost>();
  crdt::ReplicaId self_;
  crdt::Document document_;
  crdt::VersionVector previous_;
};

}  // namespace node::bench
