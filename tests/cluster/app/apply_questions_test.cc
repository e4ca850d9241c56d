// `muster apply` asks before a change that can lose a page, and refuses if nobody can answer.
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

  std::string dump() { return run_muster({"config", "dump", "--config", cluster[1].config()}); }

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
    ASSERT_TRUE(process.read_until("[y/N]")) << process.output();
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

}  // namespace
}  // namespace tests::apply_questions
