#include "slack/workspace/selftest/scratch_incident.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/view/board.h"
#include "slack/workspace/view/menus.h"
#include "slack/workspace/view/respond.h"

namespace slack::selftest {
namespace {

using incident::FormKind;
using nlohmann::json;

constexpr const char* kScratchUser = "U0SELFTEST";

ScratchIncident full_incident(FeatureContext& context) {
  ScratchIncident incident(context);
  incident.fill();
  return incident;
}

json sample_of_reply(FeatureContext& context, const std::string& command) {
  const Message reply = full_incident(context).run(command);
  return kit::message({reply.fallback, to_json(reply.blocks)});
}

incident::FormValues longest_form_values() {
  const std::string text = sample_text(incident::kTextCharsMax);
  return {{"text", text},
          {"note", text},
          {"update", text},
          {"title", sample_text(incident::kTitleCharsMax)},
          {"phase", std::string(incident::kInvestigating)},
          {"place", "here"},
          {"people", ""},
          {"status", ""},
          {"due", ""}};
}

// No real form has all inputs, so this one is larger than any of them. It adds the kinds of choice
// that the cluster may lack today.
json sample_of_form(FeatureContext& context) {
  constexpr std::size_t kServicesForGroups = 101;
  incident::FormChoices choices = incident::read_form_choices(context, kScratchUser, true);
  for (std::size_t i = choices.services.size(); i < kServicesForGroups; ++i)
    choices.services.push_back({"Sample" + std::to_string(i), sample_text(80), sample_text(80)});
  choices.fields.push_back({"Text", sample_text(75)});
  choices.fields.push_back({"Menu", sample_text(75), {sample_text(75)}});
  choices.can_wake = true;
  return incident::draw_form({.kind = FormKind::kDeclare, .channel = "C0"},
                             declaration_inputs(choices, longest_form_values()),
                             incident::settings_of(context), choices, {escape(sample_text(500))});
}

json sample_of_publish_form(FeatureContext& context) {
  const auto page = status_page::load_page_settings(context);
  if (!page) return nullptr;
  const status_page::PageSettings settings = page->value_or(status_page::PageSettings());
  incident::FormValues values{{"title", "Self-test"}, {"phase", ""}, {"text", sample_text(500)}};
  for (const status_page::Component& one : settings.components)
    values[incident::component_input(one.id)] = "";
  return incident::draw_publish_form({.kind = FormKind::kPublish, .channel = "C0"}, values,
                                     settings);
}

json sample_of_home(FeatureContext& context) {
  const std::vector entries(20, full_incident(context).home_entry());
  return kit::home(
      incident::draw_home(kScratchUser, entries, incident::settings_of(context)).blocks);
}

}  // namespace

ScratchIncident::ScratchIncident(FeatureContext& context) : context_(context) {
  run("declare Self-test: this is not a real incident");
  run("add Check that boards are posted");
  run("add Check that boards are updated");
}

Message ScratchIncident::run(const std::string& text) {
  const crdt::WallTime now = context_.cluster_time();
  const incident::Settings& settings = incident::settings_of(context_);
  const SlashCommand sender{.team_id = id_.installation,
                            .channel_id = id_.channel,
                            .user_id = kScratchUser,
                            .command = std::string(kCommandName),
                            .text = text,
                            .signed_at = now,
                            .id = crdt::request_id_of({"selftest", std::to_string(++requests_)})};
  Outcome outcome = incident::command_outcome(
      sender, {.id = id_, .now = {now}, .settings = settings, .channel = id_},
      crdt::Edit(document_, {1}, {sender.id, sender.user_id}, {now.time_since_epoch().count()}),
      incident::parse(text, incident::vocabulary_of(kCommandName, settings, document_)));
  if (outcome.edit) document_.apply(outcome.edit->finish());
  return outcome.reply.value_or(Message());
}

void ScratchIncident::fill() {
  constexpr std::size_t kTaskChars = 400;
  run("title " + escape(sample_text(incident::kTitleCharsMax)));
  run("update " + escape(sample_text(incident::kTextCharsMax)));
  for (std::size_t task = 3; task < 3 + incident::kBoardTasksMax + 10; ++task) {
    run("add " + escape(sample_text(kTaskChars)) + " " + std::to_string(task));
    run("take " + std::to_string(task));
  }
}

MessageText ScratchIncident::board() const {
  return incident::draw_board(document_, id_, incident::settings_of(context_),
                              {.now = context_.cluster_time()})
      .text;
}

incident::FormValues declaration_inputs(const incident::FormChoices& choices,
                                        incident::FormValues values) {
  for (const char* input : {"severity", "service", "lead"}) values[input] = "";
  if (choices.can_wake) values["wake"] = "no";
  for (const incident::LabelField& field : choices.fields)
    values[crdt::concat(incident::kLabelInputPrefix, field.name)] = "";
  return values;
}

std::vector<SlackSample> incident_samples() {
  using Context = FeatureContext&;
  return {{"board", [](Context context) { return kit::message(full_incident(context).board()); }},
          {"task list", [](Context context) { return sample_of_reply(context, "list all"); }},
          {"help", [](Context context) { return sample_of_reply(context, "help"); }},
          {"question", [](Context context) { return sample_of_reply(context, "done 999"); }},
          {"incident form", sample_of_form},
          {"status page form", sample_of_publish_form},
          {"home tab", sample_of_home}};
}

}  // namespace slack::selftest
