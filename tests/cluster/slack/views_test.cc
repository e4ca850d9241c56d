// Modals and App Home of three peer processes, against an independent Slack emulator. The emulator
// checks trigger ids and the outline of a view, and stores the view. It sends no interactions and
// no app_home_opened, so the test builds those requests from what the emulator has stored.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/demo/harness/event_sender.h"
#include "slack/base/text/form.h"
#include "slack/features.h"
#include "tests/cluster/persona/driver.h"
#include "tests/cluster/slack/emulator.h"

namespace tests {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class EmulatedViews : public testing::Test {
 protected:
  using Json = nlohmann::json;

  static constexpr const char* kToken = "xoxb-views";
  static constexpr const char* kAppId = "A000000001";

  void SetUp() override {
    emulator.invite(channel, SlackEmulator::kUser);
    await_convergence(cluster);
  }

  std::string send(int peer, const std::string& body) {
    std::string response = deliver_to(cluster[peer], node::cli::signed_body(body, kSigningSecret));
    await_convergence(cluster);
    return response;
  }

  std::string type(int peer, const std::string& text) {
    return send(peer, node::cli::form_of({.team_id = SlackEmulator::kTeam,
                                          .channel_id = channel,
                                          .user_id = SlackEmulator::kUser,
                                          .text = text,
                                          .trigger_id = emulator.trigger()}));
  }

  // A trigger id expires after three seconds, so a slow machine needs another attempt.
  Json open_modal(int peer, const std::string& command) {
    const std::size_t before = emulator.views("modal").size();
    const auto opened = [&] {
      if (emulator.views("modal").size() == before) type(peer, command);
      return emulator.views("modal").size() > before;
    };
    if (!poll_until(opened, std::chrono::seconds(1))) {
      throw std::runtime_error("no modal for " + command + "\n" + logs_of(cluster));
    }
    return emulator.views("modal").back();
  }

  // Submits the initial values, except that `typed` replaces the text inputs that it names.
  std::string submit(int peer, Json view, const std::map<std::string, std::string>& typed) {
    Json values = Json::object();
    for (const Json& block : view.at("blocks")) {
      if (block.at("type") != "input") continue;
      const Json& element = block.at("element");
      const std::string id = block.at("block_id");
      Json& state = values[id][element.at("action_id").get<std::string>()];
      state["type"] = element.at("type");
      for (const std::string kind : {"value", "option", "user", "users"}) {
        if (!element.contains("initial_" + kind)) continue;
        state[kind == "value" ? kind : "selected_" + kind] = element.at("initial_" + kind);
      }
      if (typed.contains(id)) state["value"] = typed.at(id);
    }
    view["id"] = view.at("view_id");
    view["state"]["values"] = values;
    return interact(peer, {{"type", "view_submission"}, {"view", view}});
  }

  std::string interact(int peer, Json payload) {
    payload["api_app_id"] = kAppId;
    payload["team"]["id"] = payload["user"]["team_id"] = SlackEmulator::kTeam;
    payload["user"]["id"] = SlackEmulator::kUser;
    payload["trigger_id"] = emulator.trigger();
    return send(peer, slack::form_encode("payload", payload.dump()));
  }

  void open_home(int peer) {
    const Json event = {
        {"type", "app_home_opened"}, {"user", SlackEmulator::kUser}, {"tab", "home"}};
    const Json envelope = {{"type", "event_callback"},
                           {"api_app_id", kAppId},
                           {"team_id", SlackEmulator::kTeam},
                           {"event_id", "Ev" + node::cli::fresh_trigger_id()},
                           {"event", event}};
    send(peer, envelope.dump());
  }

  // Waits until the Home tab contains `text`, and returns the tab.
  Json home_with(const std::string& text) {
    await(cluster, "a Home tab with " + text,
          [&] { return Json(emulator.views("home")).dump().contains(text); });
    EXPECT_EQ(emulator.views("home").size(), 1U);
    return emulator.views("home").at(0);
  }

  SlackEmulator emulator{{{kToken, slack::bot_scopes()}}};
  std::string channel = emulator.create_channel("outage");
  LocalCluster cluster = start_invited({.slack_api_url = emulator.url(), .bot_token = kToken});
};

// Each form is submitted to another peer than the one that opened it.
TEST_F(EmulatedViews, EveryFormOpensAndItsSubmissionTakesEffect) {
  EXPECT_EQ(submit(2, open_modal(1, "declare"), {{"title", "Checkout is down"}}), "");
  EXPECT_EQ(submit(3, open_modal(2, "add"), {{"text", "restart the cache"}}), "");
  const Json edit = open_modal(3, "edit 1");
  EXPECT_EQ(edit.at("user_id"), SlackEmulator::kUser);
  EXPECT_EQ(edit.at("/blocks/0/element/initial_value"_json_pointer), "restart the cache");
  EXPECT_EQ(submit(1, edit, {{"text", "flush the cache"}}), "");
  EXPECT_EQ(submit(2, open_modal(1, "update"), {{"update", "The cache was stale"}}), "");

  const auto is_final_board = AllOf(HasSubstr("Checkout is down"), HasSubstr("flush the cache"),
                                    HasSubstr("The cache was stale"));
  await(cluster, "the final board", [&] {
    return std::ranges::any_of(emulator.messages(channel), [&](const auto& message) {
      return message.pinned && testing::Value(message.blocks, is_final_board);
    });
  });
}

TEST_F(EmulatedViews, AStaleFormWarnsBeforeItOverwrites) {
  type(1, "add restart the cache");
  const Json stale = open_modal(1, "edit 1");
  type(2, "1: flush the cache");
  const Json response = Json::parse(submit(3, stale, {{"text", "replace the cache"}}));
  EXPECT_EQ(response.at("response_action"), "update");
  EXPECT_THAT(response.dump(), HasSubstr("flush the cache"));
  EXPECT_THAT(type(1, "list"), HasSubstr("flush the cache"));

  Json warned = stale;
  warned.update(response.at("view"));
  EXPECT_EQ(submit(1, warned, {}), "");
  EXPECT_THAT(type(2, "list"), HasSubstr("replace the cache"));
}

TEST_F(EmulatedViews, AppHomeListsIncidentsAndOwnTasksAndItsButtonFinishesOne) {
  type(1, "declare Checkout is down sev 1");
  type(2, std::string("add restart the cache <@") + SlackEmulator::kUser + ">");
  type(3, "add page the vendor");
  Json home;
  await(cluster, "the task in App Home", [&] {
    open_home(3);  // The peer's list of incidents follows its store after a delay.
    home = home_with("Declare an incident");
    return home.dump().contains("restart the cache");
  });
  EXPECT_THAT(home.dump(),
              AllOf(HasSubstr("SEV1 · Checkout is down"), Not(HasSubstr("page the vendor"))));

  Json done;
  for (const Json& block : home.at("blocks")) {
    for (const Json& button : block.value("elements", Json::array())) {
      if (button.at("type") != "button" || button.at("text").at("text") != "Done") continue;
      done = button;
      done["block_id"] = block.value("block_id", "generated");
    }
  }
  ASSERT_FALSE(done.is_null()) << home;
  done["action_ts"] = "1700000000.000001";
  home["id"] = home.at("view_id");
  interact(1, {{"type", "block_actions"},
               {"container", {{"type", "view"}, {"view_id", home.at("id")}}},
               {"view", home},
               {"actions", Json::array({done})}});
  home_with("You have no open tasks");
  EXPECT_THAT(type(2, "list finished"), HasSubstr("restart the cache"));
}

}  // namespace
}  // namespace tests
