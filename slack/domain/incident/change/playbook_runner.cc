#include "slack/domain/incident/change/playbook_runner.h"

#include <algorithm>
#include <functional>

#include "slack/base/ids/person_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/change/label_changes.h"
#include "slack/domain/incident/change/page_changes.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/playbook_runs.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

constexpr std::size_t kInvitedByPlaybookMax = 100;  // They must fit into one leaf.

bool is_for_service(const Party& party) {
  return party.kind == Party::Kind::kOnCall && party.name.empty();
}

std::string run_path(const Playbook& playbook) {
  return crdt::concat(kPlaybookRunsPath, "/", playbook.name);
}

// Includes what the draft has written.
PlaybookRun run_of(Draft& draft, const Playbook& playbook) {
  const crdt::Leaf* leaf = draft.edit().written(run_path(playbook));
  if (leaf == nullptr) leaf = draft.document().winner(run_path(playbook));
  return leaf == nullptr ? PlaybookRun() : unpack<PlaybookRun>(leaf->value);
}

class PlaybookRunner {
 public:
  PlaybookRunner(Draft& draft, const Playbook& playbook)
      : draft_(draft),
        playbook_(playbook),
        traits_(traits_of(draft)),
        policy_(draft.situation().find_service(traits_.service).policy) {}

  void run(const std::string& reason) {
    const bool is_first = draft_.field(playbook_flag(playbook_)).shown == nullptr;
    if (!draft_.set(playbook_flag(playbook_), std::string(kOn))) return;
    draft_.explain(reason);
    run_ = {.grants_access = draft_.situation().id.is_placeholder(),
            .announce = playbook_.announce,
            .update_every = playbook_.update_every};
    for (const PresetTask& preset : playbook_.tasks) add_task(preset);
    if (draft_.refusal()) return;
    invite(playbook_.invite);
    fill_addresses(true);
    const bool has_role = std::ranges::any_of(
        playbook_.tasks, [](const PresetTask& task) { return !task.role.empty(); });
    if (has_role || pack(run_) != pack(PlaybookRun{.grants_access = run_.grants_access}) ||
        !draft_.document().at(run_path(playbook_)).empty())
      draft_.edit().write(run_path(playbook_), pack(run_));
    const crdt::RequestId cause =
        is_first ? crdt::request_id_of({"playbook", draft_.situation().id.name(), playbook_.name})
                 : crdt::RequestId();
    const bool is_paged_by_alerts = !playbook_.match || draft_.situation().alerts_match(playbook_);
    page_for_setting(draft_,
                     {playbook_.page, "the playbook " + playbook_.name, cause, is_paged_by_alerts});
  }

  void complete(const PlaybookRun& earlier) {
    run_ = earlier;
    const bool is_new = std::ranges::any_of(draft_.activity().events, [&](const Event& event) {
      return event.type == EventType::kPlaybookApplied && event.subject == playbook_.name;
    });
    if (run_.awaits_service ? !policy_.empty() : !is_new && changes_service(draft_))
      follow_service();
    if (run_.awaits_values) fill_addresses(draft_.field({FieldKind::kCall}).shown == nullptr);
    if (pack(run_) != pack(earlier)) draft_.edit().write(run_path(playbook_), pack(run_));
    if (is_new && run_.awaits_service)
      tell("will add whoever is on call once you set the service, as in `service NAME`");
    if (is_new && run_.awaits_values)
      tell("will add further links once the incident has the service or labels that they need");
  }

 private:
  void tell(const std::string& problem) {
    if (told_.insert(problem).second)
      draft_.tell(crdt::concat("The ", playbook_.name, " playbook ", problem, "."));
  }

  bool leaves_out(const std::string& user) {
    if (!draft_.situation().has_left(user)) return false;
    tell("left out " + PersonId(user).mention() + ", who is deactivated");
    return true;
  }

  std::set<std::string> people_of(Party party) {
    if (party.kind == Party::Kind::kPerson && leaves_out(party.name)) return {};
    const std::string name = is_for_service(party) ? "the incident's service" : escape(party.name);
    if (is_for_service(party) && policy_.empty()) {
      run_.awaits_service = true;
      return {};
    }
    if (is_for_service(party)) party.name = policy_;
    std::set<std::string> people = draft_.situation().people_of(party);
    if (!people.empty()) return people;
    tell(party.kind == Party::Kind::kOnCall ? "found nobody on call for " + name
                                            : "could not invite " + name);
    return people;
  }

  void assign(const std::string& id, const auto& users) {
    for (const std::string& user : users) {
      if (!draft_.task(id)->assigned(user) && draft_.task(id)->assignees().size() < kUsersMax &&
          !leaves_out(user))
        draft_.set({FieldKind::kAssignee, id, user}, std::string(kOn));
    }
  }

  void assign_on_call(const std::string& id, const PresetTask& preset) {
    const Party& party = preset.on_call.value();
    const std::set<std::string> people = people_of(party);
    assign(id, people);
    const OnCallPick pick{is_for_service(party) ? policy_ : party.name, is_for_service(party),
                          draft_.situation().now.cluster_time, join_names(people),
                          join_names({preset.assignees.begin(), preset.assignees.end()})};
    if (!pick.target.empty() && draft_.situation().store && people.size() <= kUsersMax)
      draft_.edit().write(on_call_pick_path(id), pack(pick));
  }

  void follow_service() {
    for (const PresetTask& preset : playbook_.tasks) {
      const Task* task = draft_.task(preset_task_id(playbook_, preset));
      if (preset.on_call && is_for_service(*preset.on_call) && task != nullptr &&
          task->open(draft_.settings().statuses))
        give_to_on_call(*task, preset);
    }
    if (policy_.empty()) return;
    run_.awaits_service = false;
    std::vector<Party> parties = playbook_.invite;
    std::erase_if(parties, std::not_fn(is_for_service));
    invite(parties);
  }

  // The playbook assigns a task in the request that runs it or sets the service, or after a merge.
  [[nodiscard]] bool is_by_playbook(const crdt::Leaf& leaf) const {
    const auto has_same_request = [&](const FieldId& field) {
      return std::ranges::any_of(draft_.document().at(field.path()), [&](const crdt::Leaf& one) {
        return one.origin.request == leaf.origin.request;
      });
    };
    return leaf.origin.author == kPagerActor || has_same_request(playbook_flag(playbook_)) ||
           has_same_request({FieldKind::kService});
  }

  // Whether someone has taken the task, has been given it, or has set its status.
  [[nodiscard]] bool is_in_hand(const Task& task, const std::vector<std::string>& holders) const {
    const auto is_by_person = [&](const Field& field) {
      return field.shown != nullptr && !is_by_playbook(*field.shown);
    };
    const auto has_taken_it = [&](const std::string& user) {
      return is_by_person(draft_.field({FieldKind::kAssignee, std::string(task.id), user}));
    };
    return !holders.empty() && (run_.awaits_service || is_by_person(task.status) ||
                                std::ranges::any_of(holders, has_taken_it));
  }

  void give_to_on_call(const Task& task, const PresetTask& preset) {
    const std::string id(task.id);
    const std::set<std::string> on_call =
        policy_.empty() ? std::set<std::string>() : people_of(preset.on_call.value());
    std::vector<std::string> holders = task.assignees();
    std::erase_if(holders, [&](const std::string& user) {
      return on_call.contains(user) || std::ranges::contains(preset.assignees, user);
    });
    if (on_call.empty() || is_in_hand(task, holders)) {
      if (!draft_.document().at(on_call_pick_path(id)).empty())
        draft_.edit().remove(on_call_pick_path(id));
      if (holders.empty()) return;
      const auto name = [](const std::string& user) { return PersonId(user).mention(); };
      return tell("leaves #" + task.label() + " with " + comma_list(holders, name) +
                  ". To change that, use `reassign " + task.label() + " @name`");
    }
    for (const std::string& user : holders)
      draft_.set({FieldKind::kAssignee, id, user}, std::string(kOff));
    assign_on_call(id, preset);
  }

  void add_task(const PresetTask& preset) {
    const std::string id = preset_task_id(playbook_, preset);
    if (const Task* existing = draft_.task(id)) {
      if (!existing->removed) return;
      draft_.set({FieldKind::kRemoved, id}, std::string(kOff));
      if (preset.on_call && existing->assignees().empty()) assign_on_call(id, preset);
      return;
    }
    const std::string text = preset.pattern.empty()
                                 ? preset.text
                                 : fill_text(preset.pattern, traits_, draft_.settings());
    if (!draft_.add_task(id, text, playbook_.name)) return;
    assign(id, preset.assignees);
    if (preset.on_call) assign_on_call(id, preset);
    if (!preset.role.empty()) draft_.set_role_task(id, {preset.role});
  }

  void invite(const std::vector<Party>& parties) {
    std::set<std::string> invited = split_names(run_.invited);
    for (const Party& party : parties) {
      for (const std::string& user : people_of(party)) {
        if (invited.size() == kInvitedByPlaybookMax && !invited.contains(user)) {
          tell("invited only its first 100 people");
        } else if (invited.insert(user).second) {
          draft_.record({.type = EventType::kInvited, .subject = user, .after = playbook_.name});
        }
      }
    }
    run_.invited = join_names(invited);
  }

  void fill_addresses(bool may_set_call) {
    run_.awaits_values = false;
    const auto address_of = [&](const std::string& pattern) {
      std::string url = fill_address(pattern, traits_, draft_.settings());
      run_.awaits_values |= url.empty();
      return url;
    };
    for (const PresetLink& link : playbook_.links) {
      if (std::ranges::contains(run_.links, link.title, &PresetLink::title)) continue;
      std::string url = address_of(link.url);
      if (!url.empty()) run_.links.push_back({link.title, std::move(url)});
    }
    const FieldId call{FieldKind::kCall};
    if (playbook_.call.empty() || !may_set_call || !draft_.value(call).empty()) return;
    if (const std::string url = address_of(playbook_.call); !url.empty()) draft_.set(call, url);
  }

  Draft& draft_;
  const Playbook& playbook_;
  IncidentTraits traits_;
  std::string policy_;  // Of the incident's service.
  PlaybookRun run_;
  std::set<std::string> told_;
};

}  // namespace

FieldId playbook_flag(const Playbook& playbook) {
  return {FieldKind::kPlaybook, {}, playbook.name};
}

std::string preset_task_id(const Playbook& playbook, const PresetTask& preset) {
  return task_id(crdt::request_id_of({"playbook", playbook.name, preset.text}));
}

bool changes_service(const Draft& draft) {
  return std::ranges::contains(draft.activity().events, EventType::kServiceChanged, &Event::type);
}

bool has_playbook_run(Draft& draft, const Playbook& playbook) {
  return draft.value(playbook_flag(playbook)) == kOn;
}

void start_playbook(Draft& draft, const Playbook& playbook, const std::string& reason) {
  PlaybookRunner(draft, playbook).run(reason);
}

void complete_playbook(Draft& draft, const Playbook& playbook) {
  const PlaybookRun run = run_of(draft, playbook);
  if ((run.awaits_service || run.awaits_values || changes_service(draft)) &&
      has_playbook_run(draft, playbook))
    PlaybookRunner(draft, playbook).complete(run);
}

}  // namespace slack::incident
