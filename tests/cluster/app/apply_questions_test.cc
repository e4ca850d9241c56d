// The commands ask before a change that can lose a page, and refuse if nobody can answer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/net/host_port.h"
#include "tests/cluster/cluster.h"
#include "tests/support/webhook_phone.h"

namespace tests::apply_questions {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kSilencingFile =
    "services: {shop: {policy: web, routes: [{match: {}, notify: false}]}}";

struct ApplyQuestions : testing::Test {
  void SetUp() override {
    cluster[1].merge_settings({{"paging", {{"webhook", {{"url", phone.url()}}}}}}).value();
    cluster[1].start().value();
    await_convergence(cluster, {1});
    apply(R"(
people: {ann: {contacts: [{webhook: true}]}, bob: {name: Bob}}
policies: {web: {steps: [{notify: [{person: ann}]}]}}
services: {shop: {policy: web}}
alerts: {rules: [{service: shop}]})");
    cluster[1].admin().ask("POST", "/api/v1/alerts/generic", {{"title", "Disk full"}}).value();
  }

  std::vector<std::string> words_for(const std::string& text, std::vector<std::string> flags) {
    node::replace_file(path, text).value();
    flags.insert(flags.begin(), {"apply", path, "--config", cluster[1].config()});
    return flags;
  }

  std::string apply(const std::string& text, std::vector<std::string> flags = {}, int code = 0) {
    return run_muster(words_for(text, std::move(flags)), code);
  }

  std::string run(std::vector<std::string> words, int code = 0) {
    words.insert(words.end(), {"--config", cluster[1].config()});
    return run_muster(std::move(words), code);
  }

  std::string dump() { return run({"config", "dump"}); }

  void save_in_console(const nlohmann::json& file) {
    const nlohmann::json granted = nlohmann::json::parse(
        checked_output({muster_binary(), "admins", "grant", "olga", "--role", "operator", "--json",
                        "--config", cluster[1].config()}));
    const auto address = node::parse_host_port(cluster[1].admin().address()).value();
    const auto post = [&](const std::string& target, const std::string& cookie,
                          const nlohmann::json& body) {
      node::HttpHeaders headers{{"X-Muster-CSRF", "1"}};
      if (!cookie.empty()) headers.emplace_back("Cookie", cookie);
      return node::HttpClient(address.host, address.port, Process::kPatience)
          .call({"POST", target, headers, body.dump()})
          .value();
    };
    const std::string cookie(
        post("/api/v1/session", "", {{"token", granted["token"]}}).header("set-cookie"));
    ASSERT_EQ(post("/api/v1/configuration", cookie.substr(0, cookie.find(';')), file).status, 200);
  }

  WebhookPhone phone;
  TemporaryFolder folder;
  std::string path = folder.path() / "muster.yaml";
  LocalCluster cluster = found_cluster(1);
};

TEST_F(ApplyQuestions, SilencingNeedsYesAndStrictRefusesItAnyway) {
  const std::string before = dump();
  const auto names_cause = AllOf(HasSubstr("would page nobody"), HasSubstr("--yes"));
  EXPECT_THAT(apply(kSilencingFile, {}, 1), names_cause);
  EXPECT_THAT(apply(kSilencingFile, {"--json"}, 1), names_cause);
  EXPECT_THAT(apply(kSilencingFile, {"--yes", "--strict"}, 1), HasSubstr("would silence"));
  EXPECT_THAT(apply(kSilencingFile, {"--dry-run"}), HasSubstr("Dry run"));
  EXPECT_EQ(dump(), before);
  EXPECT_THAT(apply(kSilencingFile, {"--yes"}), HasSubstr("Applied 1 change"));
  EXPECT_THAT(apply(kSilencingFile), HasSubstr("No changes"));
}

TEST_F(ApplyQuestions, AtATerminalTheAnswerDecides) {
  const std::string before = dump();
  for (const bool agrees : {false, true}) {
    std::vector<std::string> words = words_for(kSilencingFile, {});
    words.insert(words.begin(), muster_binary());
    Process process(words, Process::Input::kTerminal);
    ASSERT_TRUE(process.read_until("Type yes")) << process.output();
    EXPECT_THAT(process.output(), HasSubstr("would page nobody"));
    process.type(agrees ? " Yes\n" : "\n");
    EXPECT_EQ(process.finish(), agrees ? 0 : 1);
    EXPECT_EQ(dump() != before, agrees);
  }
}

TEST_F(ApplyQuestions, OverwritingAConsoleEditNeedsYes) {
  save_in_console({{"services", {{"shop", {{"policy", "web"}, {"name", "Store"}}}}}});
  const std::string file = "services: {shop: {policy: web}}";
  EXPECT_THAT(apply(file, {}, 1), HasSubstr("has set in the console"));
  apply(file, {"--strict"}, 1);
  EXPECT_THAT(dump(), HasSubstr("Store"));
  apply(file, {"--yes", "--strict"});
  EXPECT_THAT(dump(), Not(HasSubstr("Store")));
}

TEST_F(ApplyQuestions, SomeoneWhoCannotBePagedIsAskedAboutOnlyByTheChangeThatCausesIt) {
  const auto schedule = [](const std::string& more) {
    return "schedules: {" + more +
           ", layers: [{start: 2026-01-05T09:00, period: 1 day, participants: [ann, bob]}]}}";
  };
  EXPECT_THAT(apply(schedule("days: {name: Days"), {}, 1),
              HasSubstr("$.schedules.days: Bob cannot be paged"));
  apply(schedule("days: {name: Days"), {"--yes"});
  apply(schedule("days: {name: Daytime"));
  apply(schedule("weeks: {renamed_from: days"));
  apply("people: {bob: {name: Bob, contacts: [{webhook: true}]}}");
  for (const char* contacts : {"[]", "[{sms: '+15005550006'}]"}) {
    EXPECT_THAT(apply(std::string("people: {bob: {name: Bob, contacts: ") + contacts + "}}", {}, 1),
                HasSubstr("$.schedules.weeks: Bob cannot be paged"));
  }
  EXPECT_THAT(
      apply("people: {cy: {name: Cy}}\npolicies: {db: {steps: [{notify: [{person: cy}]}]}}", {}, 1),
      HasSubstr("$.policies.db: Cy cannot be paged"));
  apply("people: {cy: {name: Cy}}");
}

TEST_F(ApplyQuestions, ReplacingWhoIsOnCallNeedsYesOrThePrintedEdit) {
  const auto schedule = [](const std::string& people) {
    return "schedules: {days: {layers: [{start: 2026-01-05T09:00, period: 1000 weeks, " + people +
           "}]}}";
  };
  apply("people: {bob: {name: Bob, contacts: [{webhook: true}]}}");
  apply(schedule("participants: [ann]"));
  const std::string refusal = apply(schedule("participants: [bob, ann]"), {}, 1);
  ASSERT_THAT(refusal, AllOf(HasSubstr("to Bob;"), HasSubstr("to layers[0].edits")));
  const std::size_t start = refusal.find('{');
  const std::string edit = refusal.substr(start, refusal.rfind('}') + 1 - start);
  EXPECT_THAT(apply(schedule("participants: [ann], edits: [" + edit + "]")), HasSubstr("Applied"));
  EXPECT_THAT(apply(schedule("participants: [bob, ann]"), {"--yes"}), HasSubstr("Applied"));
}

TEST_F(ApplyQuestions, SettingOrDeletingOneKeyAsksToo) {
  const std::string before = dump();
  const std::string silent = R"({"policy": "web", "routes": [{"match": {}, "notify": false}]})";
  const auto names_cause = AllOf(HasSubstr("would page nobody"), HasSubstr("--yes"));
  EXPECT_THAT(run({"config", "set", "incident/services/shop", silent}, 1), names_cause);
  EXPECT_THAT(run({"config", "delete", "incident/policies/web"}, 1),
              AllOf(HasSubstr("shop"), HasSubstr("--yes")));
  EXPECT_THAT(run({"config", "delete", "incident/alerts"}, 1), HasSubstr("--yes"));
  EXPECT_THAT(run({"config", "set", "incident/people/ann", "{}"}, 1), HasSubstr("cannot be paged"));
  EXPECT_THAT(run({"config", "set", "incident/services/shop", R"({"polcy": 1})"}, 2),
              HasSubstr("polcy"));
  EXPECT_EQ(dump(), before);
  run({"config", "set", "incident/services/shop", R"({"policy": "web", "name": "Store"})"});
  run({"config", "delete", "incident/people/bob"});
  run({"config", "set", "incident/services/shop", silent, "--yes"});
  EXPECT_THAT(dump(), HasSubstr("notify"));
}

TEST_F(ApplyQuestions, RemovingTheOnlyProviderOfSomeoneOnCallNeedsYes) {
  const std::vector<std::string> set{"providers", "set", "ntfy", "url=" + phone.url()};
  run(set);
  apply("people: {ann: {contacts: [{webhook: true}, {ntfy: ann}]}}");
  run({"providers", "remove", "ntfy"});
  run(set);
  apply("people: {ann: {name: Ann, contacts: [{ntfy: ann}]}}");
  for (const char* command : {"providers", "settings"}) {
    EXPECT_THAT(run({command, "remove", "ntfy"}, 1),
                AllOf(HasSubstr("$.policies.web: Ann cannot be paged"), HasSubstr("--yes")));
  }
  EXPECT_THAT(run({"providers", "list"}), HasSubstr("the cluster"));
  Process process({muster_binary(), "providers", "remove", "ntfy", "--config", cluster[1].config()},
                  Process::Input::kTerminal);
  ASSERT_TRUE(process.read_until("Type yes")) << process.output();
  EXPECT_THAT(process.output(), HasSubstr("Ann cannot be paged"));
  process.type("yes\n");
  EXPECT_EQ(process.finish(), 0);
  EXPECT_THAT(run({"providers", "list"}), Not(HasSubstr("the cluster")));
  run(set);
  run({"providers", "remove", "ntfy", "--yes"});
}

TEST(ApplyOnAnotherPeer, CountsAProviderThatOnlyOnePeersFileHas) {
  const WebhookPhone phone;
  const LocalCluster cluster = found_cluster(2);
  cluster[1].merge_settings({{"paging", {{"webhook", {{"url", phone.url()}}}}}}).value();
  cluster[1].start().value();
  ASSERT_EQ(join_with_token(cluster, cluster[2], new_join_token(cluster).value()).code, 0);
  cluster[2].merge_settings({{"paging", nullptr}}).value();
  cluster[2].start().value();
  await_convergence(cluster, {1, 2});
  const auto unpageable_with = [&](const nlohmann::json& contact) {
    auto file = nlohmann::json::parse(
        R"({"policies": {"web": {"steps": [{"notify": [{"person": "ann"}]}]}}})");
    file["people"]["ann"]["contacts"].push_back(contact);
    return cluster[2].admin().ask("POST", "/apply?dry_run=true", file).value().at("unpageable");
  };
  await(cluster, "news of the first peer's provider",
        [&] { return unpageable_with({{"webhook", true}}).empty(); });
  EXPECT_EQ(unpageable_with({{"sms", "+15005550006"}}).size(), 1U);
}

}  // namespace
}  // namespace tests::apply_questions
