// Channel: one peer's copy of one channel's document, for tests that type commands and exchange
// deltas.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/document/document.h"
#include "crdt/document/edit.h"
#include "crdt/types/idempotency.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/fake/chat_host.h"

namespace tests {

// What somebody typed, and which request it is: equal requests are retries.
struct Typed {
  std::string text;
  std::string user = "U1";
  std::int64_t at = 1'000'000;  // Seconds.
  std::string trigger;          // Empty: made from the rest, so that different words differ.
};

inline slack::SlashCommand request_of(const Typed& typed) {
  slack::SlashCommand command;
  command.team_id = "T1";
  command.channel_id = "C1";
  command.user_id = typed.user;
  command.user_name = "name-of-" + typed.user;
  command.command = "/ir";
  command.text = typed.text;
  command.signed_at = crdt::WallTime(std::chrono::seconds(typed.at));
  const std::string trigger = typed.trigger.empty()
                                  ? typed.text + '/' + typed.user + '/' + std::to_string(typed.at)
                                  : typed.trigger;
  command.id = crdt::request_id_of({"A1", command.team_id, trigger});
  return command;
}

// Answers every scan with a channel's timeline, whose keys the tests do not keep.
class TimelineContext final : public slack::fake::Context {
 public:
  explicit TimelineContext(const std::vector<crdt::Bytes>& timeline) : timeline_(timeline) {}

  crdt::Result<void> scan_records(crdt::BytesView prefix, crdt::BytesView,
                                  const slack::RecordVisitor& visit) override {
    for (const crdt::Bytes& value : timeline_) {
      if (!visit(prefix, value)) break;
    }
    return {};
  }

 private:
  const std::vector<crdt::Bytes>& timeline_;
};

class ChatReplica {
 public:
  explicit ChatReplica(char suffix) : ChatReplica(suffix, {static_cast<std::uint64_t>(suffix)}) {}
  ChatReplica(char suffix, crdt::ReplicaId self) : suffix_(suffix), self_(self) {}

  // Handles the command here and applies what it changes. Keeps the delta for deliver().
  slack::fake::Served type(const Typed& typed) {
    auto context = std::make_unique<TimelineContext>(timeline);
    context->self = self_;
    // A request that is a little older than what this peer has handled arrives late.
    const crdt::WallTime signed_at{std::chrono::seconds(typed.at)};
    const crdt::WallTime handled = slack::incident::time_of(crdt::last_handled(document));
    const bool late = signed_at < handled && handled <= signed_at + std::chrono::minutes(5);
    context->clock.wall = late ? handled : signed_at;
    context->view = {.peers = partitioned ? 2U : 1U, .suffix = suffix_};
    slack::fake::Served result =
        slack::fake::ChatHost(std::move(context)).serve(request_of(typed), document);
    if (result.delta) {
      EXPECT_EQ(document.apply(*result.delta), crdt::Applied::kApplied);
      deltas.push_back(*result.delta);
      timeline.insert(timeline.end(), {result.entry, result.activity});
    }
    return result;
  }

  slack::fake::Served type(const std::string& text, const std::string& user = "U1",
                           std::int64_t at = 1'000'000) {
    return type(Typed{text, user, at, ""});
  }

  // Learns all that `other` knows.
  void pull(const ChatReplica& other) {
    const auto brought = document.merge(other.document.fragment(document.version()));
    EXPECT_TRUE(brought.has_value());
    for (const crdt::Bytes& record : other.timeline) {
      if (!std::ranges::contains(timeline, record)) timeline.push_back(record);
    }
  }

  // One line per task, as people see them: "7a red disk full [U1 @ann]".
  [[nodiscard]] std::vector<std::string> board() const {
    std::vector<std::string> lines;
    const slack::incident::TaskList list = slack::incident::read_tasks(document);
    for (const slack::incident::Task& task : list.tasks) {
      std::string line = task.label() + ' ';
      line += task.status_name(slack::incident::StatusSet::standard());
      line.append(" ").append(task.text.value()).append(" [");
      std::string people;
      for (const slack::incident::Assignee& person : task.people) {
        if (person.assigned()) people.append(people.empty() ? "" : " ").append(person.user);
      }
      line += people + ']';
      if (task.removed) line += " removed";
      if (task.in_conflict()) line += " contested";
      lines.push_back(line);
    }
    return lines;
  }

  crdt::Document document;
  std::vector<crdt::Delta> deltas;
  std::vector<crdt::Bytes> timeline;
  bool partitioned = false;

 private:
  char suffix_;
  crdt::ReplicaId self_;
};

inline void sync(ChatReplica& a, ChatReplica& b) {
  a.pull(b);
  b.pull(a);
}

}  // namespace tests
