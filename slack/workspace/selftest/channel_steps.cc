// The steps that run a scratch incident in a channel, and those that remove it again.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/outbound/reply.h"
#include "slack/workspace/selftest/scratch_incident.h"
#include "slack/workspace/selftest/script.h"

namespace slack::selftest {
namespace {

constexpr std::string_view kTestEmoji = "white_check_mark";
constexpr std::string_view kTestFile = "# Self-test\n\nPostmortems arrive like this file.\n";

using Check = std::function<StepResult(Trial&, const ApiOutcome&)>;

MessageText text_of_plain(std::string_view text) {
  const Message message = plain_message(text);
  return {message.fallback, to_json(message.blocks)};
}

// Builds the steps for one channel. `place` is the fact that holds its id.
class ChannelScript {
 public:
  using Arguments = std::function<std::string(Trial&, const std::string& channel)>;
  // Takes the channel and the ts of a message.
  using About = std::function<std::string(const std::string&, const std::string&)>;

  ChannelScript(std::string_view title, const char* place) : section{title}, place_(place) {}

  [[nodiscard]] std::string fact(std::string_view what) const {
    return crdt::concat(place_, " ", what);
  }

  void add(std::string_view method, std::vector<std::string> needs, Arguments arguments,
           Check check = {}, std::string_view variant = {}) {
    const auto prepare = [method, place = place_, arguments = std::move(arguments)](
                             Trial& trial) -> crdt::Result<StepCall> {
      const std::string channel = trial.fact(place);
      return StepCall{arguments(trial, channel),
                      {.channel = method == kPostMessage ? channel : ""}};
    };
    needs.emplace_back(place_);
    if (variant.empty() && place_ != kPublicNote) variant = place_;
    section.steps.push_back(
        step_of({method, variant, std::move(needs), prepare, std::move(check)}));
  }

  // For a call about the message whose ts is in the fact `message`.
  void add_about(std::string_view method, std::string_view message, About about, Check check = {}) {
    const auto arguments = [ts = fact(message), about = std::move(about)](Trial& trial,
                                                                          const std::string& id) {
      return about(id, trial.fact(ts));
    };
    add(method, {fact(message)}, arguments, std::move(check));
  }

  // Posts a message, and reads it back by its metadata as a peer does after a lost response.
  void add_message(const char* message, const std::function<MessageText(Trial&)>& draw,
                   const char* thread = nullptr) {
    const std::string ts = fact(message);
    const std::string parent = thread == nullptr ? "" : fact(thread);
    const auto post = [=](Trial& trial, const std::string& id) {
      const std::string effect = crdt::concat("selftest ", trial.run.plan.id, " ", ts);
      return post_arguments(id, draw(trial), effect, trial.fact(parent));
    };
    const auto keep_ts = [ts](Trial& trial, const ApiOutcome& outcome) {
      trial.keep(ts, posted_ts(outcome.body));
      return expect_in_answer(!trial.fact(ts).empty(), "the message's ts");
    };
    const auto read = [parent](Trial& trial, const std::string& id) {
      const crdt::WallTime since = trial.run.plan.started - kSignatureAgeMax;
      return history_arguments(id, since, "", trial.fact(parent));
    };
    const auto has_message = [ts](Trial& trial, const ApiOutcome& outcome) {
      const HistoryPage page = read_history(outcome.body);
      return expect_in_answer(
          std::ranges::contains(page.effects, trial.fact(ts), &HistoryPage::Effect::ts),
          "the message that was just posted, or its metadata");
    };
    if (thread == nullptr) {
      add(kPostMessage, {}, post, keep_ts);
    } else {
      add(kPostMessage, {parent}, post, keep_ts, "thread");
    }
    add(thread == nullptr ? kReadHistory : kReadThread, {ts}, read, has_message);
  }

  Section section;

 private:
  std::string_view place_;
};

Step creation_step(bool is_private) {
  const auto prepare = [is_private](Trial& trial) -> crdt::Result<StepCall> {
    return StepCall{team_arguments(
        trial.fact(kTeamFact), creation_arguments(trial.run.channel_name(is_private), is_private))};
  };
  const auto keep_id = [is_private](Trial& trial, const ApiOutcome& outcome) {
    const std::string id = string_at(child(outcome.json(), "channel"), "id");
    trial.keep(is_private ? kPrivateNote : kPublicNote, id);
    return expect_in_answer(!id.empty(), "the channel's id");
  };
  return step_of(
      {kCreateChannel, is_private ? kPrivateNote : "", {kInstallationFact}, prepare, keep_id});
}

void add_membership_steps(ChannelScript& script, bool is_private) {
  const auto of_channel = [](Trial&, const std::string& id) { return channel_arguments(id); };
  script.add(kChannelInfo, {}, of_channel, [is_private](Trial&, const ApiOutcome& outcome) {
    const nlohmann::json channel = child(outcome.json(), "channel");
    return expect_in_answer(child(channel, "is_private") == is_private, "the channel's privacy");
  });
  if (!is_private) script.add(kJoinChannel, {}, of_channel);
  const auto invite = [](Trial& trial, const std::string& id) {
    return invitation_arguments(id, {trial.fact(kSlackUserFact)});
  };
  const std::string invited = script.fact("invited");
  script.add(kInviteToChannel, {kSlackUserFact}, invite, [=](Trial& trial, const ApiOutcome&) {
    trial.facts[invited] = "true";
    trial.facts.emplace(kStageFact, trial.fact(is_private ? kPrivateNote : kPublicNote));
    return passed();
  });
  const auto members = [](Trial&, const std::string& id) { return member_arguments(id, ""); };
  script.add(kChannelMembers, {}, members, [invited](Trial& trial, const ApiOutcome& outcome) {
    const nlohmann::json listed = child(outcome.json(), "members");
    const bool has_user = std::count(listed.begin(), listed.end(), trial.run.plan.user) > 0;
    return expect_in_answer(has_user || !trial.facts.contains(invited), "the invited person");
  });
  script.add(kSetTopic, {}, [](Trial&, const std::string& id) {
    return topic_arguments(id, "Muster's self-test · It archives this channel in a few minutes.");
  });
}

void add_board_steps(ChannelScript& script) {
  const std::string board = script.fact("board");
  script.add(kUpdateMessage, {board}, [board](Trial& trial, const std::string& id) {
    ScratchIncident incident(trial.context);
    incident.run("done 1");
    return update_arguments(id, trial.fact(board), incident.board());
  });
  const auto react = [](const std::string& id, const std::string& ts) {
    return reaction_arguments(id, ts, kTestEmoji);
  };
  script.add_about(kAddPin, "board", pin_arguments);
  script.add_about(kAddReaction, "board", react);
  script.add_about(kGetReactions, "board", pin_arguments, [](Trial&, const ApiOutcome& outcome) {
    return expect_in_answer(!string_at(child(outcome.json(), "message"), "text").empty(),
                            "the message's text");
  });
  script.add_about(kRemoveReaction, "board", react);
  script.add_about(kRemovePin, "board", pin_arguments);
  script.add_message(
      "reply", [](Trial&) { return text_of_plain("A reply, which is deleted again."); }, "board");
  script.add_about(kDeleteMessage, "reply", delete_arguments);
  script.add(kPostEphemeral, {kSlackUserFact, script.fact("invited")},
             [](Trial& trial, const std::string& id) {
               return ephemeral_arguments(
                   id, trial.fact(kSlackUserFact),
                   to_ephemeral_json(ScratchIncident(trial.context).run("list")));
             });
}

void add_upload_steps(std::vector<Step>& steps) {
  const auto channel_of = [](const Trial& trial) {
    return trial.fact(trial.fact(kPrivateNote).empty() ? kPublicNote : kPrivateNote);
  };
  const auto start = [channel_of](Trial& trial) -> crdt::Result<StepCall> {
    if (channel_of(trial).empty()) return crdt::Error(skipped_for_lack_of(kPublicNote).reason);
    return StepCall{upload_arguments("selftest.md", kTestFile.size())};
  };
  const auto take_url = [](Trial& trial, const ApiOutcome& outcome) {
    trial.facts["file"] = string_at(outcome.json(), "file_id");
    trial.facts["upload url"] = string_at(outcome.json(), "upload_url");
    return expect_in_answer(!trial.fact("upload url").empty(), "the upload_url");
  };
  const auto send = [](Trial& trial) -> crdt::Result<StepCall> {
    return StepCall{std::string(kTestFile), {.url = trial.fact("upload url")}};
  };
  const auto share = [channel_of](Trial& trial) -> crdt::Result<StepCall> {
    if (!trial.run.has_passed(kUploadBytes)) return crdt::Error(skipped_for_lack_of("file").reason);
    return StepCall{
        sharing_arguments(trial.fact("file"), "selftest.md", channel_of(trial), "A test file")};
  };
  steps.push_back(step_of({kStartUpload, "", {kInstallationFact}, start, take_url}));
  steps.push_back(step_of({kUploadBytes, "", {"upload url"}, send}));
  steps.push_back(step_of({kFinishUpload, "", {"file"}, share}));
}

// Slack may have created a channel although its response was lost.
StepResult adopt_lost_channels(Trial& trial, const ApiOutcome& outcome) {
  const nlohmann::json answer = outcome.json();
  for (const nlohmann::json& channel : child(answer, "channels")) {
    for (const bool is_private : {false, true}) {
      if (string_at(channel, "name") == trial.run.channel_name(is_private))
        trial.facts.emplace(is_private ? kPrivateNote : kPublicNote, string_at(channel, "id"));
    }
  }
  return passed();
}

Step archiving_step(bool is_private) {
  const char* place = is_private ? kPrivateNote : kPublicNote;
  const auto prepare = [=](Trial& trial) -> crdt::Result<StepCall> {
    if (!trial.fact(place).empty()) return StepCall{channel_arguments(trial.fact(place))};
    return crdt::Error("Slack has not reported a channel #" + trial.run.channel_name(is_private) +
                       " to this test. If it exists, archive it yourself.");
  };
  return step_of({.method = kArchiveChannel,
                  .variant = is_private ? place : "",
                  .needs = {kInstallationFact},
                  .prepare = prepare,
                  .accepted_error = "already_archived",
                  .cleans_up = true,
                  .by_hand = [is_private](Trial& trial) {
                    return "Archive #" + trial.run.channel_name(is_private) + " yourself.";
                  }});
}

}  // namespace

Section channel_steps(bool is_private) {
  ChannelScript script(is_private ? "Private channel" : "Public channel",
                       is_private ? kPrivateNote : kPublicNote);
  script.section.steps.push_back(creation_step(is_private));
  add_membership_steps(script, is_private);
  script.add_message("board", [](Trial& trial) { return ScratchIncident(trial.context).board(); });
  is_private ? add_upload_steps(script.section.steps) : add_board_steps(script);
  return std::move(script.section);
}

Section direct_steps() {
  ChannelScript script("Direct message", kDirectNote);
  const auto open = [](Trial& trial) -> crdt::Result<StepCall> {
    return StepCall{direct_channel_arguments(trial.fact(kSlackUserFact))};
  };
  const auto keep_id = [](Trial& trial, const ApiOutcome& outcome) {
    trial.keep(kDirectNote, string_at(child(outcome.json(), "channel"), "id"));
    return expect_in_answer(!trial.fact(kDirectNote).empty(), "the conversation's id");
  };
  script.section.steps.push_back(
      step_of({kOpenDirect, "", {kInstallationFact, kSlackUserFact}, open, keep_id}));
  script.add_message("message", [](Trial&) { return text_of_plain("Muster's self-test"); });
  script.add_about(kDeleteMessage, "message", delete_arguments);
  script.section.steps.back().cleans_up = true;
  return std::move(script.section);
}

Section cleanup_steps() {
  const auto own_channels = [](Trial& trial) -> crdt::Result<StepCall> {
    nlohmann::json arguments = channel_list_arguments("");
    arguments["exclude_archived"] = true;
    return StepCall{team_arguments(trial.fact(kTeamFact), arguments)};
  };
  return {"Cleanup",
          {step_of({.method = kUserChannels,
                    .needs = {kInstallationFact},
                    .prepare = own_channels,
                    .check = adopt_lost_channels,
                    .cleans_up = true}),
           archiving_step(false), archiving_step(true)}};
}

}  // namespace slack::selftest
