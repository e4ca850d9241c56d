// The name under which a delivery is stored.
#include "slack/features/alerts/front/senders.h"

#include <gtest/gtest.h>

#include "node/engine/memory_store.h"
#include "slack/fake/context.h"
#include "slack/features/alerts/store/events.h"
#include "slack/features/alerts/store/groups.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

class KeySenders : public testing::Test {
 protected:
  struct StoringContext : fake::Context {
    node::MemoryStore store;
    crdt::Transaction& rows = store.begin();
    crdt::LocalRows local_rows() override { return {rows, "alerts"}; }
  };

  KeySenders() {
    context.clock.wall += std::chrono::days(20'000);
    config.services["shop"].policy = "web";
    context.update(slack::documents::kGrants.key(), context.clock.wall, [](crdt::Edit& edit) {
      edit.write(continued_sender_path("new"), "key:shop:1");
    });
  }

  // Stores an event or a group, and returns the sender's name.
  std::string send(const std::string& token, const auto& delivery, auto receive) {
    context.clock.wall += std::chrono::minutes(1);
    Intake intake{{context, config.settings, event_actor("generic"), false}, config, token, "shop"};
    intake.token = sender_for(intake, delivery).value();
    EXPECT_TRUE(receive(intake, delivery));
    return intake.token;
  }

  std::string send(const std::string& token, EventAction action = EventAction::kTrigger) {
    return send(token, AlertEvent{action, "disk", "Disk"}, receive_event);
  }

  StoringContext context;
  AlertConfig config{.settings = Settings::standard()};
};

TEST_F(KeySenders, AnAlertKeepsItsSenderUntilItResolves) {
  EXPECT_EQ(send("key:shop:1"), "key:shop:1");
  EXPECT_EQ(send("key:shop:2"), "key:shop:2");
  EXPECT_EQ(send("new"), "key:shop:1");
  EXPECT_EQ(send("new", EventAction::kResolve), "key:shop:1");
  EXPECT_EQ(send("new"), "new");
}

TEST_F(KeySenders, KeepAGroupTogether) {
  const auto receive_group = [](const Intake& intake, const Payload& payload) {
    return GroupReceiver(payload).next_part(intake);
  };
  Payload group{"web", {}, {Alert{.id = {context.clock.wall, 2}}}};
  send("key:shop:1", group, receive_group);
  group.alerts.insert(group.alerts.begin(), Alert{.id = {context.clock.wall, 1}});
  EXPECT_EQ(send("new", group, receive_group), "key:shop:1");
  group.group_key = "db";
  EXPECT_EQ(send("new", group, receive_group), "new");
}

TEST_F(KeySenders, ACycleOfContinuedSendersEnds) {
  const std::string key = slack::documents::kGrants.key();
  context.update(key, context.clock.wall, [](crdt::Edit& edit) {
    edit.write(continued_sender_path("a.v2"), "b");
    edit.write(continued_sender_path("b"), "a");
  });
  EXPECT_EQ(former_senders(context.documents.at(key), "a").size(), kFormerSendersMax);
}

}  // namespace
}  // namespace slack::alerts
