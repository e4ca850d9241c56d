#include "slack/domain/incident/render/merge_report.h"

#include <algorithm>

#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/note_versions.h"
#include "slack/domain/incident/model/notes.h"
#include "slack/domain/incident/model/postmortem_parts.h"
#include "slack/domain/incident/model/work_marks.h"
#include "slack/domain/incident/render/narrate.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/domain/people/people.h"

namespace slack::incident {
namespace {

constexpr std::size_t kUnseenDeedsMax = 4;  // For each person. The timeline has the others.
constexpr std::size_t kDeedCharsMax = 300;
constexpr std::size_t kValueLabelCharsMax = 40;

std::string party_of(const crdt::Leaf& leaf) {
  return is_alert_source(leaf.origin.author) ? "an alert" : mention(leaf.origin.author);
}

Offer offer_to_restore(const crdt::Leaf& end) {
  return {"Restore it",
          {UndoRequest{end.origin.request, crdt::WallTime(second_of(end.timestamp))}}};
}

class MergeReporter {
 public:
  MergeReporter(FeatureContext& context, const ChannelId& id, const crdt::Document& document,
                const Settings& settings)
      : context_(context),
        id_(id),
        document_(document),
        settings_(settings),
        incident_(read_incident(document, id)) {}

  std::vector<MergeItem> run() {
    if (incident_.merged_into) return {};
    add_merge();
    for (const EndedSubject& subject :
         find_ended_work(document_, settings_.statuses, is_superseded(context_, id_))) {
      add_ended(subject);
    }
    for (const DisputedNote& note : find_disputed_notes(document_)) add_note(note);
    for (const Conflict& conflict : find_conflicts(document_)) add_conflict(conflict);
    for (const std::string_view section : sections_in_conflict(document_)) add_section(section);
    std::erase_if(items_, [&](const MergeItem& item) {
      return item.kind != MergeItem::Kind::kEnded &&
             item.time < context_.slack_time() - kMergeNewsLast;
    });
    return std::move(items_);
  }

 private:
  [[nodiscard]] Offer offer(std::string label, const FieldId& field, std::string_view value) const {
    return {std::move(label), {set_if_unchanged(document_, field, value)}};
  }

  // A button's label cannot show a mention or a link.
  [[nodiscard]] std::string label_for(std::string_view markup) const {
    users::NameCache names(context_);
    return unescape(escaped(to_prose(markup, std::ref(names)), kValueLabelCharsMax));
  }

  // Returns nothing for a task that has been purged.
  [[nodiscard]] std::optional<std::string> task_phrase(const std::string& id) const {
    const auto task = find_task(document_, id);
    if (!task) return std::nullopt;
    return crdt::concat("#", task->label(), " ", in_quotes(task->markup(), 60));
  }

  // Alerts that two peers have opened at once concern nobody, unless both got a channel.
  void add_merge() {
    std::set<std::string> causes;
    std::set<std::string> parties;
    crdt::WallTime time;
    for (const crdt::Leaf& leaf : document_.at(FieldId{FieldKind::kDeclared}.path())) {
      if (leaf.value != kOn) continue;
      causes.insert(is_alert_source(leaf.origin.author) ? "" : to_string(leaf.origin.request));
      parties.insert(party_of(leaf));
      time = std::max(time, time_of(leaf.timestamp));
    }
    std::string text;
    if (causes.size() > 1) {
      text = crdt::concat("This incident was declared more than once, by ",
                          listed({parties.begin(), parties.end()}), ". ");
    }
    for (const ChannelId& source : sources_of(document_)) {
      const Field note = read_field(document_, source_path(source));
      if (note.value().empty()) continue;
      causes.insert(source.name());
      time = std::max(time, note.time());
      const bool is_here = incident_.channel && incident_.channel->channel == note.value();
      if (is_here && !text.empty()) continue;
      text += is_here ? "This channel had two boards. "
                      : crdt::concat("It also ran in ", channel_mention(note.value()), ". ");
    }
    if (text.empty() || !incident_.declared) return;
    std::vector<std::string> facts;
    for (const auto& [kind, name] : {std::pair(FieldKind::kTitle, "the title "),
                                     std::pair(FieldKind::kSeverity, "the severity "),
                                     std::pair(FieldKind::kLead, "the lead ")}) {
      const std::string_view value = read_field(document_, FieldId{kind}.path()).value();
      if (!value.empty()) facts.push_back(name + value_phrase({kind}, value, settings_));
    }
    text +=
        crdt::concat("It is now one incident", facts.empty() ? "" : ", with ", listed(facts), ".");
    items_.push_back({MergeItem::Kind::kMerged,
                      crdt::request_id_of({"merged", listed({causes.begin(), causes.end()})}), time,
                      std::move(text)});
  }

  const History& history() {
    if (!history_) {
      auto loaded = load_history(context_, id_, document_);
      history_ = loaded ? *std::move(loaded) : History();
      tasks_ = read_tasks(document_);
    }
    return *history_;
  }

  // REQUIRES that history() has been read.
  [[nodiscard]] std::vector<std::string> deeds_in(const Activity& activity) const {
    const Narrator narrator{.settings = settings_,
                            .task = task_lookup(tasks_),
                            .note_chars_max = kDeedCharsMax,
                            .names_presets = true};
    std::vector<std::string> deeds = narrator.deeds(activity);
    for (std::string& deed : deeds) deed = excerpt(deed, kDeedCharsMax);
    return deeds;
  }

  std::string unseen_deeds(const std::string& task, const UnseenWork& work) {
    std::vector<std::string> deeds;
    for (const Activity& activity : history()) {
      const bool is_between = activity.time > work.seen_until && activity.time >= work.since &&
                              activity.time <= work.time;
      if (activity.actor != work.user || !(is_between || activity.request == work.request))
        continue;
      Activity part = activity;
      std::erase_if(part.events, [&](const Event& event) {
        return is_page_progress(event.type) || (!task.empty() && event.task != task);
      });
      deeds.append_range(deeds_in(part));
    }
    if (deeds.size() > kUnseenDeedsMax) {
      const std::size_t omitted = deeds.size() - kUnseenDeedsMax;
      deeds.erase(deeds.begin(), deeds.end() - kUnseenDeedsMax);
      deeds.push_back("made " + count_of(omitted, "earlier change"));
    }
    return deeds.empty() ? "worked on it" : listed(deeds);
  }

  // Says what has ended the subject, and offers to reverse or to confirm that.
  void describe_end(MergeItem& item, const EndedSubject& subject, const std::string& name) const {
    const FieldId field = stage_field(subject.task, subject.stage);
    if (subject.end == nullptr) {
      const ChannelId next = id_.numbered(id_.number() + 1);
      const auto declarer = context_.inspect(next.incident_key(), [&](const crdt::Document& one) {
        return std::string(read_incident(one, next).declared_by);
      });
      if (declarer) item.people.insert(*declarer);
      item.text = crdt::concat(
          "This channel has a later incident, which ", mention(declarer ? *declarer : ""),
          " declared, and which gets its commands. The earlier one is open too:");
      item.offers = {offer("Resolve the earlier one", field, kResolved)};
      return;
    }
    const crdt::Leaf& end = *subject.end;
    std::string verb = end.value == kCanceled ? "canceled" : "finished";
    Offer back = offer("Reopen it", field, initial_value(field.kind, settings_.statuses));
    if (field.kind == FieldKind::kPhase) verb = "resolved";
    if (field.kind == FieldKind::kRemoved) {
      verb = "removed";
      back.label = "Restore it";
    } else if (field.kind == FieldKind::kDeclared) {
      // A withdrawal has also cleared the incident's fields.
      verb = "withdrew";
      back = offer_to_restore(end);
    }
    const bool has_mark = field.kind == FieldKind::kPhase && incident_.mark.closes();
    item.text = crdt::concat(party_of(end), " ", verb, " ", name,
                             has_mark ? " as " + mark_phrase(incident_.mark.value()) : "",
                             " without seeing this:");
    item.offers = {back, offer("Leave it", field, end.value)};
    item.time = time_of(end.timestamp);
  }

  // A peer that had the work would have refused all of an undo that removes its task.
  void describe_rest_of_undo(MergeItem& item, const EndedSubject& subject) {
    if (subject.task.empty() || subject.stage != WorkStage::kRemoved) return;
    const auto undo = std::ranges::find(history(), subject.end->origin.request, &Activity::request);
    if (undo == history().end() || undo->undoes == crdt::RequestId()) return;
    Activity rest = *undo;
    rest.undoes = {};
    std::erase_if(rest.events, [&](const Event& event) { return event.task == subject.task; });
    std::vector<std::string> deeds = deeds_in(rest);
    if (deeds.empty()) return;
    const std::size_t count = deeds.size();
    deeds.resize(std::min(count, kUnseenDeedsMax));
    item.text += "\nThe same undo also " + listed_some(std::move(deeds), count) + '.';
    item.offers.insert(item.offers.begin(), {"Restore all", offer_to_restore(*subject.end).press});
  }

  void add_ended(const EndedSubject& subject) {
    const auto name = subject.task.empty() ? "the incident" : task_phrase(subject.task);
    if (!name) return;
    MergeItem item{MergeItem::Kind::kEnded};
    describe_end(item, subject, *name);
    std::set<std::string> requests;
    for (const UnseenWork& work : subject.unseen) {
      item.text +=
          crdt::concat("\n• ", mention(work.user), " ", unseen_deeds(subject.task, work), ".");
      item.people.insert(work.user);
      item.time = std::max(item.time, work.time);
      requests.insert(to_string(work.request));
    }
    describe_rest_of_undo(item, subject);
    item.id =
        crdt::request_id_of({"ended", subject.task, listed({requests.begin(), requests.end()})});
    items_.push_back(std::move(item));
  }

  void add_note(const DisputedNote& disputed) {
    const std::vector<RecordedNote> notes = read_notes(history());
    const auto note = std::ranges::find(notes, disputed.id,
                                        [](const RecordedNote& one) { return one.added.subject; });
    if (note == notes.end()) return;
    const std::string number = std::to_string(note - notes.begin() + 1);
    const crdt::Leaf& latest = *disputed.versions.front().leaf;
    MergeItem item{MergeItem::Kind::kNote,
                   crdt::request_id_of({latest.path, to_string(latest.origin.request)}),
                   time_of(latest.timestamp),
                   crdt::concat("Note ", number, " has several versions:")};
    for (std::size_t count = 0; const NoteVersion& version : disputed.versions) {
      const bool holds = version.text == (note->removed ? "" : note->added.after);
      const std::string position = std::to_string(++count);
      item.text += crdt::concat(
          "\n", position, ". ", mention(version.author),
          version.text.empty() ? " removed it" : " wrote " + in_quotes(version.text, kDeedCharsMax),
          holds ? " (in effect)" : "");
      if (!holds) item.people.insert(version.author);
      if (note->removed && holds) item.offers.push_back(offer_to_restore(*version.leaf));
      if (!note->removed && !version.text.empty())
        item.offers.push_back(
            offer_command("Use version " + position, to_text(ChangeNote{number, version.text})));
    }
    items_.push_back(std::move(item));
  }

  void add_conflict(const Conflict& conflict) {
    const FieldId& id = conflict.id;
    const auto task = find_task(document_, id.task);
    if (!id.task.empty() && (!task || task->removed)) return;
    std::vector<const crdt::Leaf*> leaves = conflict.field.rivals;
    leaves.insert(leaves.begin(), conflict.field.shown);
    MergeItem item{MergeItem::Kind::kConflict, {}, conflict.field.time()};
    std::vector<std::string> values;
    std::string requests;
    for (const crdt::Leaf* leaf : leaves) {
      const bool is_shown = leaf == conflict.field.shown;
      const std::string value = value_of(document_, id, *leaf);
      const std::string phrase = conflict_phrase(task ? &*task : nullptr, id, value, settings_);
      values.push_back(crdt::concat(phrase, " by ", party_of(*leaf), is_shown ? " (shown)" : ""));
      item.offers.push_back(offer((is_shown ? "Keep " : "Use ") + label_for(phrase), id, value));
      if (!is_shown) item.people.insert(leaf->origin.author);
      requests += to_string(leaf->origin.request);
    }
    item.text = crdt::concat(task_phrase(id.task).value_or(field_phrase(id, "")), " was set to ",
                             listed(values), ". Which is right?");
    item.id = crdt::request_id_of({"conflict", id.path(), requests});
    items_.push_back(std::move(item));
  }

  void add_section(std::string_view section) {
    const crdt::Leaf& latest = *section_versions(document_, section).back();
    items_.push_back({MergeItem::Kind::kConflict,
                      crdt::request_id_of({latest.path, to_string(latest.origin.request)}),
                      time_of(latest.timestamp),
                      field_phrase(section_field(section), "") +
                          " has several versions. Combine them in the console.",
                      {latest.origin.author}});
  }

  FeatureContext& context_;
  const ChannelId& id_;
  const crdt::Document& document_;
  const Settings& settings_;
  Incident incident_;
  std::optional<History> history_;  // This and the tasks are read on first use.
  TaskList tasks_;
  std::vector<MergeItem> items_;
};

}  // namespace

std::vector<MergeItem> merge_report(FeatureContext& context, const ChannelId& id,
                                    const crdt::Document& document, const Settings& settings) {
  return MergeReporter(context, id, document, settings).run();
}

}  // namespace slack::incident
