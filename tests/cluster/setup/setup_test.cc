// `muster setup` against the fake Slack. Every run names the fake's URL, or finds it configured.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>

#include "node/config/cluster_settings.h"
#include "node/demo/prompt/slack.h"
#include "node/os/clock.h"
#include "slack/base/text/form.h"
#include "tests/cluster/setup/operator_home.h"

namespace {

using node::cli::CommandResult;
using node::cli::DemoSlack;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using tests::answer_prompt;
using tests::Process;

class SetupCommand : public testing::Test {
 protected:
  using Words = tests::OperatorHome::Words;

  Words line(Words words) {
    words.insert(words.begin(), {"setup", "--slack-api-url", slack->url()});
    return home.on_free_ports(words);
  }
  CommandResult setup(const Words& words, const std::string& input = "") {
    return home.run(line(words), input);
  }
  CommandResult setup_with_tokens(Words words = {},
                                  const std::string& bot = node::cli::kDemoToken) {
    words.insert(words.end(), {"--app-token-file", "-", "--bot-token-file", "-"});
    return setup(words, std::string(node::cli::kDemoAppToken) + "\n" + bot + "\n");
  }
  node::Config config() { return node::load_whole_config(home.path("a/config.json")).value(); }

  // Installs the app with too few scopes.
  std::string narrow_bot_token() {
    std::string token;
    slack->with([&](DemoSlack::Workspace& workspace) {
      const auto now = node::read_clock().wall;
      const std::string callback =
          workspace.oauth()
              .approve(now, "?client_id=1.2&redirect_uri=x&scope=commands", "U1")
              .value();
      const auto query = slack::Form::parse(std::string_view(callback).substr(2));
      token = workspace.oauth()
                  .access(now, {{"client_id", node::cli::kDemoClientId},
                                {"client_secret", node::cli::kDemoClientSecret},
                                {"redirect_uri", "x"},
                                {"code", query->at("code")}})
                  .at("access_token")
                  .get<std::string>();
    });
    return token;
  }

  tests::OperatorHome home;
  std::unique_ptr<DemoSlack> slack = DemoSlack::open().value();
};

TEST_F(SetupCommand, WithoutATerminalPrintsTheLinkAndNamesTheMissingFlags) {
  const CommandResult first = setup({});
  EXPECT_EQ(first.code, 2);
  EXPECT_THAT(first.output, HasSubstr("--app-token-file, --bot-token-file"));
  const std::size_t start = first.output.find("https://api.slack.com/apps?new_app=1&");
  ASSERT_NE(start, std::string::npos) << first.output;
  const std::string link = first.output.substr(start, first.output.find('\n', start) - start);
  EXPECT_EQ(home.run({"manifest", "--socket-mode", "--link"}).output, link + "\n");
  EXPECT_EQ(nlohmann::json::parse(slack::Form::parse(link)->at("manifest_json")),
            nlohmann::json::parse(home.run({"manifest", "--socket-mode"}).output));

  const std::string identity = home.text("a/identity.key");
  const CommandResult second = setup_with_tokens({"--json"});
  ASSERT_EQ(second.code, 0) << second.output;
  const auto report = nlohmann::json::parse(second.output);
  EXPECT_EQ(report.at("complete"), true);
  EXPECT_EQ(report.at("created"), false);
  EXPECT_EQ(report.at("credentials").dump(), R"({"app_token":"checked","bot_token":"checked"})");
  EXPECT_EQ(home.text("a/identity.key"), identity);
  EXPECT_EQ(config().slack_api.app_token, node::cli::kDemoAppToken);
}

TEST_F(SetupCommand, APublicUrlSelectsHttpAndSecretsAreCleaned) {
  home.set_variable("BOT", std::string(" ") + node::cli::kDemoToken + "\n");
  const CommandResult ran =
      setup({"--url", "https://muster.localhost/", "--bot-token-env", "BOT",
             "--signing-secret-file", home.write("s", "\xEF\xBB\xBFshhh\xC2\xA0\r\n")});
  ASSERT_EQ(ran.code, 0) << ran.output;
  EXPECT_THAT(ran.output, AllOf(HasSubstr("Forward https://muster.localhost to 127.0.0.1:"),
                                HasSubstr("muster setup --personas"), Not(HasSubstr("shhh"))));
  EXPECT_EQ(config().replica.signing_secret, "shhh");
  EXPECT_THAT(home.text("a/config.json") + home.text("a/setup.json"), Not(HasSubstr("signing")));
  EXPECT_EQ(config().slack_api.token, node::cli::kDemoToken);
  EXPECT_EQ(config().slack_api.app_token, "");

  // One later command adds personas, with the URL of the first run.
  const Words oauth{"--client-id", node::cli::kDemoClientId, "--client-secret-file", "-"};
  EXPECT_THAT(setup(oauth, "shhh\n").output, HasSubstr("the same value as the signing secret"));
  EXPECT_FALSE(config().replica.app.oauth());
  const CommandResult added = setup(oauth, node::cli::kDemoClientSecret);
  EXPECT_THAT(added.output, HasSubstr("only connecting a profile or installing the app confirms"));
  EXPECT_THAT(added.output, HasSubstr("https://muster.localhost/slack/oauth/callback"));
  EXPECT_EQ(config().replica.app.client_secret, node::cli::kDemoClientSecret);
}

TEST_F(SetupCommand, ConnectsARunningPeerToSlackThroughTheCluster) {
  ASSERT_EQ(home.run(home.on_free_ports({"setup", "--no-slack", "--ntfy-url", slack->url()})).code,
            0);
  auto file = nlohmann::json::parse(home.text("a/config.json"));
  EXPECT_THAT(file.dump(), Not(testing::ContainsRegex("enabled|ntfy")));
  file["slack"]["api_url"] = slack->url();
  home.write("a/config.json", file.dump());
  const auto peer = home.start({"serve"});
  ASSERT_TRUE(peer->read_until("listening slack="));
  EXPECT_THAT(home.run({"providers", "list"}).output, testing::ContainsRegex("ntfy +the cluster"));
  ASSERT_EQ(setup_with_tokens().code, 0);
  EXPECT_TRUE(peer->read_until("Socket Mode: connected")) << peer->output();
  EXPECT_TRUE(tests::poll_until([&] { return !home.has("a/store/slack.pending"); }));
  EXPECT_EQ(config().slack_api.token, node::cli::kDemoToken);
  EXPECT_EQ(home.text("a/config.json"), file.dump());
}

TEST_F(SetupCommand, OffersProvidersThatRingAMutedPhoneAndPointsToTheRehearsal) {
  const auto setup =
      home.start(home.on_free_ports({"setup", "--no-slack"}), Process::Input::kTerminal);
  ASSERT_TRUE(answer_prompt(*setup, "(Enter to decide later): ", " Twilio") &&
              answer_prompt(*setup, "account SID: ", "AC123") &&
              answer_prompt(*setup, "such as +15005550006: ", "+1 500 555 0006") &&
              answer_prompt(*setup, "Auth token (hidden): ", "pretend0token") &&
              answer_prompt(*setup, "): ", ""))
      << setup->output();
  ASSERT_EQ(setup->finish(), 0) << setup->output();
  EXPECT_THAT(setup->output(), HasSubstr("muster rehearse"));
  EXPECT_THAT(setup->output() + home.text("a/config.json"), Not(HasSubstr("pretend0token")));
  const auto peer = home.start({"serve"});
  ASSERT_TRUE(peer->read_until("listening slack="));
  EXPECT_THAT(home.run({"providers", "list"}).output,
              testing::ContainsRegex("twilio +the cluster"));
}

TEST_F(SetupCommand, KeepsUsingSecretsThatAreInFiles) {
  ASSERT_EQ(setup({}).code, 2);
  home.write("a/app-token", node::cli::kDemoAppToken);
  ASSERT_EQ(setup({"--bot-token-file", "-"}, node::cli::kDemoToken).code, 0);
  EXPECT_EQ(node::load_config(home.path("a/config.json"))->slack_api.token, node::cli::kDemoToken);
}

TEST_F(SetupCommand, InvalidOptionsAreRefusedBeforeAnythingIsCreated) {
  for (const auto& [words, reason] : std::vector<std::pair<Words, std::string>>{
           {{"--app-token-file", home.write("bot", "xoxb-secret")}, "but this is a bot token"},
           {{"--bot-token-file", home.write("quoted", "\"xoxb-secret\"")}, "quotes"},
           {{"--bot-token-file", "xoxb-secret"}, "not the token itself"},
           {{"--bot-token-env", "MUSTER_TEST_UNSET"}, "MUSTER_TEST_UNSET is not set"},
           {{"--signing-secret-file", home.write("s", "shhh")}, "add --http and --url"},
           {{"--http"}, "--http needs --url"},
           {{"--operator-dir", home.path("a/keys")}, "inside the peer's directory"}}) {
    const CommandResult ran = setup(words);
    EXPECT_EQ(ran.code, 2);
    EXPECT_THAT(ran.output, AllOf(HasSubstr(reason), Not(HasSubstr("xoxb-secret"))));
  }
  EXPECT_FALSE(home.has("a") || home.has("muster-operator"));
}

TEST_F(SetupCommand, ARefusedTokenNeverReplacesAValidOne) {
  ASSERT_EQ(setup_with_tokens().code, 0);
  const CommandResult mistyped = setup_with_tokens({}, "xoxb-typo");
  EXPECT_EQ(mistyped.code, 1);
  EXPECT_THAT(mistyped.output, HasSubstr("Slack refuses the bot token (invalid_auth)"));
  EXPECT_THAT(setup_with_tokens({}, narrow_bot_token()).output,
              AllOf(HasSubstr("lacks these scopes: "), HasSubstr("chat:write"),
                    Not(HasSubstr("commands,"))));
  EXPECT_EQ(config().slack_api.token, node::cli::kDemoToken);
}

TEST_F(SetupCommand, AnUnreachableSlackFailsUnlessTheCheckIsSkipped) {
  ASSERT_TRUE(slack->set_down(true));
  const CommandResult failed = setup_with_tokens();
  EXPECT_EQ(failed.code, 1);
  EXPECT_THAT(failed.output, AllOf(HasSubstr(slack->url()), HasSubstr("--no-check")));
  const CommandResult skipped = setup_with_tokens({"--no-check"});
  EXPECT_EQ(skipped.code, 0);
  EXPECT_THAT(skipped.output, HasSubstr("The bot token is saved but not checked"));
}

TEST_F(SetupCommand, AtATerminalAsksAgainAndContinuesAfterAnInterruption) {
  const auto first = home.start(line({}), Process::Input::kTerminal);
  ASSERT_TRUE(answer_prompt(*first, "Socket Mode): ", "example.com") &&
              answer_prompt(*first, "Not accepted: expected a URL", "") &&
              answer_prompt(*first, "[Y/n]: ", "yes") &&
              answer_prompt(*first, "(hidden): ", node::cli::kDemoToken) &&
              answer_prompt(*first, "a bot token (xoxb-...).\r\nApp-level token", "xapp-typo") &&
              answer_prompt(*first, "revoked.\r\nApp-level token", node::cli::kDemoAppToken) &&
              first->read_until("OAuth Token (hidden): "))
      << first->output();
  first->type("\x03");
  EXPECT_EQ(first->finish(), -SIGINT);
  EXPECT_THAT(first->output(), AllOf(Not(HasSubstr("pretend")), Not(HasSubstr("typo"))));

  const auto second = home.start(line({}), Process::Input::kTerminal);
  ASSERT_TRUE(answer_prompt(*second, "OAuth Token (hidden): ", node::cli::kDemoToken) &&
              answer_prompt(*second, "Client ID: ", "9.9") &&
              answer_prompt(*second, "Secret (hidden): ", node::cli::kDemoClientSecret) &&
              answer_prompt(*second, "does not know the client ID", node::cli::kDemoClientId))
      << second->output();
  EXPECT_EQ(second->finish(), 0) << second->output();
  EXPECT_THAT(second->output(), AllOf(Not(HasSubstr("new_app=1")), Not(HasSubstr("[Y/n]"))));
  EXPECT_EQ(config().replica.app.client_id, node::cli::kDemoClientId);
}

TEST_F(SetupCommand, CtrlCAtAHiddenPromptRestoresTheEcho) {
  const std::string script = "trap : INT; \"$@\"; stty -a";
  Words command{"/bin/sh", "-c", script, "sh", tests::muster_binary()};
  const Words words = line({"--socket-mode", "--no-personas", "--dir", home.path("a"),
                            "--operator-dir", home.path("keys")});
  command.insert(command.end(), words.begin(), words.end());
  Process shell(command, Process::Input::kTerminal);
  ASSERT_TRUE(shell.read_until("(hidden): ")) << shell.output();
  shell.type("\x03");
  shell.finish();
  EXPECT_THAT(shell.output(), HasSubstr(" echo "));
}

TEST_F(SetupCommand, ReusesOperatorKeysOnlyForAClusterWithANewName) {
  ASSERT_EQ(setup_with_tokens().code, 0);
  const std::string key = home.text("muster-operator/operator.key");
  const std::string cluster = config().replica.gossip.cluster;
  EXPECT_THAT(setup({"--dir", home.path("b"), "--cluster", cluster}).output,
              HasSubstr("operator.key already exists"));
  EXPECT_EQ(setup_with_tokens({"--dir", home.path("b")}).code, 0);
  EXPECT_NE(node::load_config(home.path("b/config.json"))->replica.gossip.cluster, cluster);
  EXPECT_EQ(home.text("muster-operator/operator.key"), key);
  EXPECT_THAT(setup({"--cluster", "other"}).output, HasSubstr("already holds the peer"));
}

TEST_F(SetupCommand, AsRootGivesTheSecretsToTheServiceButNotTheOperatorKey) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  constexpr uid_t kServiceUser = 54'321;
  std::filesystem::create_directory(home.path("a"));
  ASSERT_EQ(::chmod(home.path("").c_str(), 0755), 0);
  ASSERT_EQ(::chown(home.path("a").c_str(), kServiceUser, kServiceUser), 0);
  const CommandResult ran = setup_with_tokens();
  ASSERT_EQ(ran.code, 0) << ran.output;
  for (const std::string file :
       {"a/store/slack.pending", "a/setup.json", "a/config.json", "muster-operator/operator.key"}) {
    struct stat info{};
    ASSERT_EQ(::stat(home.path(file).c_str(), &info), 0);
    EXPECT_EQ(info.st_uid, file.starts_with("a/") ? kServiceUser : 0) << file;
    EXPECT_EQ(info.st_mode & 0777, 0600U) << file;
  }
}

TEST_F(SetupCommand, APortOffsetMovesOnlyTheDefaultPorts) {
  const CommandResult ran = home.run({"setup", "--slack-api-url", slack->url(), "--port-offset",
                                      "10", "--listen", "127.0.0.1:7000"});
  EXPECT_THAT(
      home.text("a/config.json"),
      AllOf(HasSubstr("127.0.0.1:8090"), HasSubstr("127.0.0.1:8091"), HasSubstr("127.0.0.1:7000")))
      << ran.output;
}

}  // namespace
