#include "slack/fake/client.h"

#include "slack/base/text/form.h"
#include "slack/fake/view_limits.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/outbound/block_limits.h"
#include "tests/slack/fake/fixture.h"

namespace {

class FakeClient : public tests::FakeSlackTest {
 protected:
  static std::string field(const std::string& body, const char* name) {
    return std::string(slack::Form::parse(body).value().at(name));
  }
  static Json payload(const std::string& body) { return Json::parse(field(body, "payload")); }
  std::string command_url() {
    return field(api.client().command(now, "U1", "/ir"), "response_url");
  }
  std::string respond(const std::string& url, const Json& body) {
    return api.post(now, url, body.dump()).body;
  }
  static Json modal_with(const Json& element) {
    Json view = slack::kit::modal("T", Json::array({slack::kit::input("in", "L", "H", element)}));
    view["submit"] = slack::kit::text("Save");
    return view;
  }
  Json submitted(const Json& element, const slack::fake::ModalInput& input) {
    const std::string trigger = api.views().trigger(now, "U1");
    post("views.open", {{"trigger_id", trigger}, {"view", modal_with(element)}});
    Json sent = payload(api.client().submit(now, "U1", input).value());
    return sent["view"]["state"]["values"]["in"]["in"];
  }

  const Json undo = slack::kit::button("Undo", "undo");
  const Json blocks = Json::array({slack::kit::actions(Json::array({undo}))});
  const Json reply{{"text", "Added"}, {"blocks", blocks}};
  const Json home{{"type", "home"}, {"blocks", blocks}};
};

TEST_F(FakeClient, AResponseUrlWorksFiveTimesInThirtyMinutesWithoutTheBot) {
  api.expel("C1");
  const std::string url = command_url();
  const std::string late = command_url();
  EXPECT_EQ(respond(url, {{"text", ""}}), "no_text");
  for (int i = 0; i < slack::fake::Responses::kUsesMax; ++i) EXPECT_EQ(respond(url, reply), "ok");
  EXPECT_EQ(respond(url, reply), "used_url");
  EXPECT_EQ(respond(url + "0", reply), "invalid_url");
  now += std::chrono::minutes(31);
  EXPECT_EQ(respond(late, reply), "expired_url");
  EXPECT_EQ(api.ephemeral_messages("U1").size(), 5u);
  EXPECT_TRUE(api.ephemeral_messages("U2").empty());
}

TEST_F(FakeClient, APressInAReplyLetsTheAppReplaceOrDeleteIt) {
  Json pressed = payload(api.client().press(now, "U1", reply.dump(), "Undo").value());
  EXPECT_EQ(pressed["container"]["is_ephemeral"], true);
  EXPECT_FALSE(pressed.contains("message"));
  EXPECT_FALSE(api.client().press_in_channel(now, "U2", "Undo"));
  respond(pressed["response_url"], {{"text", "Undone"}, {"replace_original", true}});
  ASSERT_EQ(api.ephemeral_messages("U1").size(), 1u);
  EXPECT_EQ(api.ephemeral_messages("U1")[0].text, "Undone");
  EXPECT_FALSE(api.client().press_in_channel(now, "U1", "Undo"));
  respond(pressed["response_url"], {{"delete_original", true}});
  EXPECT_TRUE(api.ephemeral_messages("U1").empty());
}

TEST_F(FakeClient, APressInADirectMessageCarriesTheMessage) {
  Json posted = post("chat.postMessage", {{"channel", "U1"}, {"blocks", blocks}});
  Json pressed = payload(api.client().press_in_dm(now, "U1", "Undo").value());
  EXPECT_EQ(pressed["channel"], (Json{{"id", "DU1"}, {"name", "directmessage"}}));
  EXPECT_EQ(pressed["container"]["is_ephemeral"], false);
  EXPECT_EQ(pressed["message"]["ts"], posted["ts"]);
  respond(pressed["response_url"], {{"text", "Too late"}, {"replace_original", false}});
  EXPECT_EQ(api.direct_messages("U1").at(1).seen_by, "U1");
}

TEST_F(FakeClient, EachUserHasAHomeWhosePressesHaveNoChannel) {
  EXPECT_EQ(post("views.publish", {{"user_id", "U1"}, {"view", home}})["ok"], true);
  EXPECT_EQ(post("views.publish", {{"user_id", "U1"}, {"view", home}, {"hash", "0"}})["error"],
            "hash_conflict");
  EXPECT_TRUE(api.views().home("U2").is_null());
  Json pressed = payload(api.client().press_in_home(now, "U1", "Undo").value());
  EXPECT_EQ(pressed["view"]["type"], "home");
  EXPECT_FALSE(pressed.contains("channel") || pressed.contains("response_url"));
}

TEST_F(FakeClient, OnlyAMessageShortcutHasAChannel) {
  const std::string ts = api.people().say(now, "C1", "U2", "disk full");
  Json on_message = payload(api.client().message_shortcut(now, "U1", "add", "C1", ts));
  EXPECT_EQ(on_message["type"], "message_action");
  EXPECT_EQ(on_message["message"]["text"], "disk full");
  EXPECT_EQ(respond(on_message["response_url"], reply), "ok");
  Json global = payload(api.client().global_shortcut(now, "U1", "declare"));
  EXPECT_EQ(global["callback_id"], "declare");
  EXPECT_FALSE(global.contains("channel") || global.contains("response_url"));
}

TEST_F(FakeClient, RequestsCanComeFromAnotherWorkspace) {
  api.setup().enterprise = "E1";
  api.setup().other_team = "T2";
  EXPECT_EQ(field(api.client().command(now, "U1", "/ir"), "team_id"), "T2");
  api.setup().organization_install = true;
  Json sent = payload(api.client().global_shortcut(now, "U1", "declare"));
  EXPECT_TRUE(sent["team"].is_null());
  EXPECT_EQ(sent["user"]["team_id"], "T2");
}

TEST_F(FakeClient, SubmitsMenusWithTheirInitialValues) {
  const Json one{{"type", "users_select"}, {"initial_user", "U1"}};
  EXPECT_EQ(submitted(one, {})["selected_user"], "U1");
  EXPECT_TRUE(submitted(one, {{"in", ""}})["selected_user"].is_null());
  const Json many{{"type", "multi_users_select"}, {"initial_users", Json::array({"U1", "U2"})}};
  EXPECT_EQ(submitted(many, {})["selected_users"], Json::array({"U1", "U2"}));
  EXPECT_EQ(submitted(many, {{"in", "U2"}})["selected_users"], Json::array({"U2"}));
  const Json option = slack::kit::option("A", "a");
  for (const char* type : {"static_select", "radio_buttons"}) {
    const Json menu{{"type", type}, {"options", Json::array({option})}, {"initial_option", option}};
    EXPECT_EQ(submitted(menu, {})["selected_option"], option);
  }
}

TEST_F(FakeClient, ChecksUserMenusAndHomeViews) {
  using slack::fake::check_home;
  using slack::fake::check_modal;
  EXPECT_FALSE(check_modal(modal_with({{"type", "users_select"}, {"initial_user", ""}})));
  EXPECT_FALSE(check_modal(modal_with({{"type", "multi_users_select"}, {"initial_users", "U1"}})));
  EXPECT_FALSE(check_modal(home));
  Json view = home;
  while (view["blocks"].size() < 100) view["blocks"].push_back(blocks[0]);
  EXPECT_TRUE(check_home(view));
  view["blocks"][0]["block_id"] = view["blocks"][1]["block_id"] = "same";
  EXPECT_EQ(check_home(view).error().message, "block_id occurs twice");
  view["blocks"].push_back(blocks[0]);
  EXPECT_EQ(post("views.publish", {{"user_id", "U1"}, {"view", view}})["error"],
            "invalid_arguments");
}

TEST_F(FakeClient, ChecksButtons) {
  const auto error_with = [&](const char* path, const Json& value) {
    Json message = reply;
    message[Json::json_pointer(path)] = value;
    const auto checked = slack::check_parsed_message(message);
    return checked ? "" : checked.error().message;
  };
  EXPECT_EQ(error_with("/blocks/1", blocks[0]), "");
  EXPECT_EQ(error_with("/blocks/0/elements/1", undo), "action_id occurs twice");
  EXPECT_EQ(error_with("/blocks/0/elements/0/value", ""), "a button's value is empty");
  EXPECT_EQ(error_with("/blocks/0/elements/0/style", "red"), "a button's style is unknown");
  EXPECT_EQ(error_with("/blocks/0/elements/0/url", std::string(3'001, 'x')),
            "a button's url is too long");
  EXPECT_EQ(error_with("/blocks/0/elements/0/text/type", "mrkdwn"),
            "the text of a button is not plain_text");
}

TEST_F(FakeClient, LogsOnlyAcceptedPayloads) {
  post("chat.postMessage", {{"channel", "C1"}, {"text", "x"}});
  post("chat.postMessage", {{"channel", "C1"}, {"text", ""}});
  post("views.publish", {{"user_id", "U1"}, {"view", home}});
  post("views.open", {{"trigger_id", "none"}, {"view", modal_with({{"type", "users_select"}})}});
  respond(command_url(), reply);
  EXPECT_TRUE(api.responses().accept_reply(reply.dump()));
  EXPECT_FALSE(api.responses().accept_reply("{}"));
  std::string log;
  for (const auto& one : api.accepted()) {
    log.append(one.type).append("/").append(one.source).append(" ");
  }
  EXPECT_EQ(log,
            "message/chat.postMessage home/views.publish message/response_url "
            "message/command_response ");
  EXPECT_EQ(Json::parse(api.accepted().at(1).json), home);
}

}  // namespace
