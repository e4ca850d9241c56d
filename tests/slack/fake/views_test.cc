#include "slack/fake/views.h"

#include "slack/base/text/form.h"
#include "slack/fake/view_limits.h"
#include "slack/fake/workspace.h"
#include "tests/slack/fake/fixture.h"

namespace {

class FakeViews : public tests::FakeSlackTest {
 protected:
  static std::string field(const std::string& body, const char* name) {
    return std::string(slack::Form::parse(body).value().at(name));
  }
  static Json payload(const crdt::Result<std::string>& body) {
    return Json::parse(field(body.value(), "payload"));
  }
  std::string trigger() { return field(api.client().command(now, "U1", "/x add"), "trigger_id"); }
  Json open(const std::string& id) {
    return post("views.open", {{"trigger_id", id}, {"view", modal}});
  }

  const Json modal = Json::parse(R"({"type": "modal",
    "title": {"type": "plain_text", "text": "T"}, "submit": {"type": "plain_text", "text": "S"},
    "blocks": [
      {"type": "input", "block_id": "name", "label": {"type": "plain_text", "text": "N"},
       "element": {"type": "plain_text_input", "action_id": "v", "initial_value": "old"}},
      {"type": "input", "block_id": "kind", "label": {"type": "plain_text", "text": "K"},
       "element": {"type": "radio_buttons", "action_id": "v",
                   "options": [{"text": {"type": "plain_text", "text": "A"}, "value": "a"}]}},
      {"type": "input", "block_id": "file", "label": {"type": "plain_text", "text": "F"},
       "optional": true, "element": {"type": "file_input", "action_id": "v"}},
      {"type": "actions", "elements": [
        {"type": "button", "action_id": "go", "text": {"type": "plain_text", "text": "Go"}}]}]})");
};

TEST_F(FakeViews, AcceptsATriggerOnceWithinThreeSeconds) {
  const std::string first = trigger();
  const std::string second = trigger();
  EXPECT_EQ(open(first)["ok"], true);
  EXPECT_EQ(open(first)["error"], "exchanged_trigger_id");
  EXPECT_EQ(open("1")["error"], "invalid_trigger_id");
  now += std::chrono::seconds(4);
  EXPECT_EQ(open(second)["error"], "expired_trigger_id");
}

TEST_F(FakeViews, UpdatesAViewUnlessItsHashIsStale) {
  Json opened = open(trigger())["view"];
  Json update{{"view_id", opened["id"]}, {"hash", opened["hash"]}, {"view", modal}};
  update["view"]["title"]["text"] = "New";
  EXPECT_EQ(post("views.update", update)["ok"], true);
  EXPECT_EQ(api.views().top("U1")["title"]["text"], "New");
  EXPECT_EQ(post("views.update", update)["error"], "hash_conflict");
}

TEST_F(FakeViews, EnforcesBlockKitLimits) {
  const auto error_with = [&](const char* path, const Json& value) {
    Json view = modal;
    view[Json::json_pointer(path)] = value;
    return slack::fake::check_modal(view).error().message;
  };
  EXPECT_EQ(error_with("/title/text", std::string(25, 'x')), "title is too long");
  EXPECT_EQ(error_with("/blocks/1/block_id", "name"), "block_id occurs twice");
  EXPECT_EQ(error_with("/blocks/100/type", "divider"), "blocks must list at most 100 blocks");
  EXPECT_EQ(error_with("/blocks/0/element/max_length", 2), "initial_value is too long");
  EXPECT_EQ(error_with("/blocks/1/element/initial_option/value", "a"),
            "initial_option must equal one of the options");
}

TEST_F(FakeViews, SubmitsInitialValuesChoicesAndPrivateFiles) {
  open(trigger());
  EXPECT_EQ(api.client().submit(now, "U1", {}).error().message, "kind is required");
  EXPECT_FALSE(api.client().submit(now, "U1", {{"kind", "b"}}));
  Json sent = payload(api.client().submit(now, "U1", {{"kind", "a"}, {"file", "bytes"}}));
  Json& values = sent["view"]["state"]["values"];
  EXPECT_EQ(values["name"]["v"]["value"], "old");
  EXPECT_EQ(values["kind"]["v"]["selected_option"]["value"], "a");
  const std::string url = values["file"]["v"]["files"][0].value("url_private", "");
  EXPECT_EQ(api.download(now, url).status, 403);
  EXPECT_EQ(api.download(now, url, api.bearer()).body, "bytes");
}

TEST_F(FakeViews, StaysOpenAfterErrorsAndClosesAfterAnEmptyResponse) {
  open(trigger());
  const auto shown =
      api.views().respond("U1", R"({"response_action":"errors","errors":{"name":"No"}})");
  EXPECT_EQ(shown.error().message, "name: No");
  EXPECT_TRUE(api.views().respond("U1", ""));
  EXPECT_TRUE(api.views().top("U1").is_null());
}

TEST_F(FakeViews, PressesButtonsInModalsAndMessages) {
  EXPECT_FALSE(api.client().press_in_modal(now, "U1", "Go"));
  open(trigger());
  EXPECT_EQ(payload(api.client().press_in_modal(now, "U1", "Go"))["container"]["type"], "view");
  const auto pressed = api.client().press(now, "U1", modal["blocks"].dump(), "Go");
  EXPECT_EQ(payload(pressed)["actions"][0]["action_id"], "go");
  EXPECT_EQ(slack::fake::SlackWorkspace("secret").sign_body(*pressed, now).path(),
            "/slack/interactions");
}

}  // namespace
