#include "slack/workspace/chat/front/publish.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/people/people_list.h"
#include "slack/domain/status/publishing.h"
#include "slack/workspace/chat/front/modals.h"
#include "slack/workspace/view/message.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

namespace page = status_page;

constexpr const char* kDefaultPublicTitle = "Service disruption";
constexpr const char* kPreviewInput = "preview";  // In FormState::shown.
constexpr const char* kPageNotStored = "This peer could not store the change. Please try again.";

std::string sentence_of(const crdt::Error& error) {
  return escape(capitalized(error.message)) + '.';
}

// What a request needs in order to change the page of the session's incident.
struct PublicDesk {
  page::PageSettings settings;
  page::PublicIncident current;
  page::Publisher publisher;
  page::Stage suggested = page::Stage::kInvestigating;
  bool is_drill = false;

  // A preview holds only while this stays the same.
  [[nodiscard]] std::string version() const {
    return current.is_shown() ? current.latest().id : "none";
  }

  [[nodiscard]] std::string link(std::string_view label) const {
    return crdt::concat("<", escape(settings.url_of(current.id)), "|", label, ">");
  }
};

// Without an answer from Slack, a member is whoever the directory or an operator knows as one.
bool is_guest_sender(Session& session, const users::LookupResult& sender) {
  if (sender.membership) return sender.membership->is_outsider(session.sender().tenant());
  const bool is_known_member =
      sender.person.account_status == users::AccountStatus::kMember && sender.person.is_at_home();
  return !is_known_member &&
         !users::PeopleList(session.context()).profile(session.sender().user_id).is_listed;
}

crdt::Result<PublicDesk> open_desk(Session& session, const users::LookupResult& sender) {
  FeatureContext& context = session.context();
  const crdt::Error unreadable("this peer is repairing the status page; please try again");
  auto settings = page::load_page_settings(context);
  if (!settings) return unreadable;
  if (!*settings) return crdt::Error(std::string(page::kNoStatusPage));
  const ChannelId& id = session.situation().id;
  const Incident incident = read_incident(session.document(), id);
  auto shown = page::public_incidents_of(context, id, session.document());
  if (!shown) return unreadable;
  // One side of a partition can withdraw a declaration while the other publishes.
  if (!incident.declared && !shown->front().is_shown())
    return crdt::Error(
        "no incident has been declared here; use `publish` in an incident's channel");
  const std::string& user = session.sender().user_id;
  PublicDesk desk{**std::move(settings),
                  std::move(shown->front()),
                  {user, users::PeopleList(context).profile(user).is_operator,
                   is_guest_sender(session, sender), true}};
  // The later of the two says where things stand.
  desk.suggested = desk.current.is_shown() && desk.current.changed_at() >= incident.phase.time()
                       ? desk.current.latest().stage
                       : page::stage_named(incident.phase_name()).value_or(desk.suggested);
  desk.is_drill = incident.mark.kind == incident::kDrill;
  if (incident.resolved()) desk.suggested = page::Stage::kResolved;
  const auto allowed = page::check_publisher(context, desk.settings, desk.current, desk.publisher);
  if (allowed) return desk;
  if (sender.membership || !desk.publisher.is_guest) return allowed.error();
  return crdt::Error(
      "Slack did not confirm that you are a full member; try again, or use the console");
}

crdt::Result<page::Publication> typed_publication(const PublicDesk& desk, const Publish& command) {
  for (const char* start : {"<@", "<#", "<!"}) {
    if ((command.title + command.text).contains(start))
      return crdt::Error("the page is public, so please leave out mentions of people and channels");
  }
  const auto plain = [](const std::string& markup) {
    return to_named_lines(markup, [](std::string_view) { return ""; });
  };
  page::Publication asked{.stage = page::stage_named(command.phase).value_or(desk.suggested),
                          .body = plain(command.text)};
  if (!command.title.empty()) asked.title = plain(command.title);
  for (const auto& [name, state] : command.components) {
    const auto id = page::component_named(desk.settings, unescape(name));
    if (!id) return id.error();
    const auto health = page::health_named(state);
    if (!health) {
      return crdt::Error(quote_typed(unescape(state)) + " is no state; use one of " +
                         comma_list(page::kHealthNames));
    }
    asked.components[*id] = *health;
    if (*health != page::Health::kOperational && command.phase.empty() && is_final(desk.suggested))
      asked.stage = page::Stage::kInvestigating;
  }
  return asked;
}

// Slack formats nothing in a code block, and neither does the page.
std::vector<std::string> preview_lines(const PublicDesk& desk, const page::PublicUpdate& update) {
  constexpr std::size_t kPreviewCharsMax = 2900;
  std::vector<std::string> affected;
  for (const page::Component& one : desk.settings.components) {
    const auto state = update.components.find(one.id);
    if (state != update.components.end())
      affected.push_back(one.name + ": " + page::label_of(name_of(state->second)));
  }
  const auto block = [](const std::string& text) {
    std::string markup = "```";
    append_escaped_cut(markup, text, kPreviewCharsMax);
    return markup + "```";
  };
  return {block(crdt::concat(update.title, "\n",
                             affected.empty() ? "(no component is marked)" : comma_list(affected))),
          block(page::label_of(name_of(update.stage)) + ": " + update.body)};
}

std::string preview_heading(const PublicDesk& desk) {
  return "*Preview.* This is not public yet. Anyone will be able to read it on <" +
         escape(desk.settings.url) + "|the status page>." +
         (desk.is_drill ? " ⚠️ *This is a drill, but the page is real.*" : "");
}

struct OpenPredecessor {
  std::uint32_t number = 0;  // ChannelId::number().
  std::string warning;       // Markup.
};

// A first update may be meant for the channel's previous incident, if the page shows that as open.
std::optional<OpenPredecessor> open_predecessor(Session& session, const PublicDesk& desk) {
  FeatureContext& context = session.context();
  if (desk.current.is_shown()) return std::nullopt;
  const std::vector<ChannelId> series = series_of(context, session.situation().id);
  const auto own = std::ranges::find(series, session.situation().id);
  if (own == series.begin() || own == series.end()) return std::nullopt;
  const ChannelId& id = *std::prev(own);
  const auto document = context.copy_of(id.incident_key());
  if (!document) return std::nullopt;
  const auto shown = page::public_incidents_of(context, id, *document);
  if (!shown || !shown->front().is_shown() || !shown->front().is_active(context.cluster_time()))
    return std::nullopt;
  const page::PublicUpdate& latest = shown->front().latest();
  return OpenPredecessor{
      id.number(),
      crdt::concat("⚠️ *This would be a new incident on the page.* The channel's previous one, “",
                   escape(latest.title), "”, is still open there. To close that one, type ",
                   typed(session.sender().command, "previous publish resolved: TEXT"), ".")};
}

// `command` runs when the user presses the first button.
Outcome ask_to_confirm(Session& session, const std::vector<std::string>& lines,
                       const std::string& label, const Publish& command,
                       const std::optional<Offer>& alternative = {}) {
  const crdt::RequestId answer = crdt::request_id_of({"answer", to_string(session.sender().id)});
  std::vector<Offer> offers{
      {label, {.action = RunText{to_text(command), answer}, .is_confirmed = true}}};
  if (!fits_into_reply(offers.front()))
    return reply_with("That is too long for a button. Type `publish` alone, and use the form.");
  if (alternative) offers.push_back(*alternative);
  if (command.kind == Publish::Kind::kPreview && session.services().shared.calls_slack) {
    Publish edit = command;
    edit.kind = Publish::Kind::kForm;
    offers.push_back(offer_command("Edit", to_text(edit)));
  }
  offers.push_back({"Cancel", {Dismiss{}}});
  ReplyBuilder out;
  for (const std::string& line : lines) out.line(line);
  out.offer(offers, true);
  return {.reply = to_message(out.finish()), .verb = "publish"};
}

Outcome store_publication(Session& session, const PublicDesk& desk,
                          const page::PublicUpdate& update) {
  const crdt::RequestId& request = session.sender().id;
  if (desk.current.find(page::update_id_of(request)) != nullptr)
    return reply_with("I have already published that.");
  if (!page::publish(session.context(), desk.current, update, desk.publisher, request))
    return reply_with(kPageNotStored);
  return reply_with("Published on " + desk.link("the status page") + ". To take it back, type " +
                    typed(session.sender().command, "unpublish") + '.');
}

Outcome run_withdrawal(Session& session, const PublicDesk& desk, Publish command) {
  const page::PublicIncident& shown = desk.current;
  if (command.update.empty() && shown.is_shown()) command.update = shown.latest().id;
  const page::PublicUpdate* update = shown.find(command.update);
  if (update == nullptr)
    return reply_with("The status page shows no such update of this incident.");
  if (update->is_withdrawn) return reply_with("That update has been withdrawn.");
  if (!session.situation().is_confirmed) {
    std::vector<std::string> lines = preview_lines(desk, *update);
    lines.insert(lines.begin(), "Withdraw this update from " + desk.link("the status page") + '?');
    lines.emplace_back(
        "What it says about components will no longer count. To fix only its words, use *Correct* "
        "on the console's Status page.");
    return ask_to_confirm(session, lines, "Withdraw", command);
  }
  const bool done =
      page::withdraw(session.context(), shown, update->id, desk.publisher, session.sender().id);
  return reply_with(done ? "Withdrawn. Feed readers may have kept a copy." : kPageNotStored);
}

Outcome open_publish_form(Session& session, const PublicDesk& desk, const page::Publication& asked,
                          bool quiet) {
  const SlashCommand& sender = session.sender();
  const OpenForm form{FormKind::kPublish};
  const bool can_open = session.services().shared.calls_slack;
  if (!can_open || sender.trigger_id.empty()) {
    ReplyBuilder out;
    out.line(form_alternative(form, sender.command));
    if (can_open) out.offer({offer_command("Open the form", "publish")}, true);
    return {.reply = to_message(out.finish())};
  }
  const bool is_shown = desk.current.is_shown();
  FormValues values{{"title", asked.title.value_or(is_shown ? desk.current.latest().title : "")},
                    {"phase", std::string(name_of(asked.stage.value_or(desk.suggested)))},
                    {"text", asked.body}};
  if (utf8_length(values["title"]) > page::kPublicTitleCharsMax ||
      utf8_length(values["text"]) > page::kPublicBodyCharsMax) {
    return reply_with("That is too long for the status page.");
  }
  page::Healths states = asked.components;
  if (is_shown) states.merge(desk.current.components());
  for (const page::Component& one : desk.settings.components)
    values[component_input(one.id)] = states.contains(one.id) ? name_of(states[one.id]) : "";
  FormState state{form.kind, sender.tenant(), sender.channel_id};
  state.number = session.situation().id.number();
  return show_form(session, form, draw_publish_form(state, values, desk.settings), quiet);
}

}  // namespace

Outcome run_publish(Session& session, const Publish& command, bool quiet) {
  const auto sender = session.look_up_sender();
  if (!sender) return defer_reply();
  const auto desk = open_desk(session, *sender);
  if (!desk) return reply_with(sentence_of(desk.error()));
  if (command.kind == Publish::Kind::kWithdraw) return run_withdrawal(session, *desk, command);
  auto asked = typed_publication(*desk, command);
  if (!asked) return reply_with(sentence_of(asked.error()));
  if (command.kind == Publish::Kind::kForm) return open_publish_form(session, *desk, *asked, quiet);
  if (!asked->title && !desk->current.is_shown()) asked->title = kDefaultPublicTitle;
  const auto update =
      page::next_update(desk->settings, desk->current, *asked, session.context().cluster_time());
  if (!update) return reply_with(sentence_of(update.error()));
  const bool is_repeat = desk->current.find(page::update_id_of(session.sender().id)) != nullptr;
  if (session.situation().is_confirmed && (is_repeat || command.update == desk->version()))
    return store_publication(session, *desk, *update);
  Publish previewed = command;
  previewed.update = desk->version();
  if (update->stage <= page::Stage::kResolved) previewed.phase = name_of(update->stage);
  std::vector<std::string> lines = preview_lines(*desk, *update);
  lines.insert(lines.begin(), preview_heading(*desk));
  if (session.situation().is_confirmed) {
    lines.insert(lines.begin(), "⚠️ I have published nothing, because " +
                                    desk->link("the incident's page") +
                                    " has changed since your preview. Please read it first.");
  }
  const auto predecessor = open_predecessor(session, *desk);
  if (!predecessor) return ask_to_confirm(session, lines, "Publish", previewed);
  lines.push_back(predecessor->warning);
  return ask_to_confirm(session, lines, "Publish", previewed,
                        Offer{"Preview for the previous incident",
                              {RunText{to_text(command)}, {}, predecessor->number}});
}

Outcome submit_publication(Session& session, FormState state, const FormValues& values) {
  const auto sender = session.look_up_sender();
  if (!sender) {
    Outcome outcome = form_error(values, "Slack is slow to answer. Please submit again.");
    outcome.defer = true;
    return outcome;
  }
  const auto desk = open_desk(session, *sender);
  if (!desk) return form_error(values, sentence_of(desk.error()));
  FormValues entered = values;
  page::Publication asked{entered["title"], page::stage_named(entered["phase"]), entered["text"]};
  for (const page::Component& one : desk->settings.components) {
    if (const auto health = page::health_named(entered[component_input(one.id)]))
      asked.components[one.id] = *health;
  }
  const auto update =
      page::next_update(desk->settings, desk->current, asked, session.context().cluster_time());
  if (!update) return form_error(values, sentence_of(update.error()));
  const std::string hash = hash_of_input(json_text(values) + desk->version());
  if (std::exchange(state.shown[kPreviewInput].hash, hash) == hash) {
    Outcome outcome = store_publication(session, *desk, *update);
    const SlashCommand& from = session.sender();
    outcome.reply_to = {from.installation(), from.channel_id, from.user_id};
    return outcome;
  }
  std::vector<std::string> lines = preview_lines(*desk, *update);
  lines.insert(lines.begin(),
               preview_heading(*desk) + " After a change below, you get a new preview.");
  if (const auto predecessor = open_predecessor(session, *desk))
    lines.push_back(predecessor->warning);
  return {.body = json_text({{"response_action", "update"},
                             {"view", draw_publish_form(state, values, desk->settings, lines)}})};
}

}  // namespace slack::chat
