#include "slack/domain/incident/fold/stats.h"

#include <algorithm>

namespace slack::incident {
namespace {

template <class M>
void combine_next(crdt::ByteReader& in, M& value) {
  value.combine(M::read(in));
}

}  // namespace

void StatsFold::add(const Fact& fact) {
  if (fact.type == kAcknowledged) acknowledged_after_ = fact.since_declared;
  if (fact.duration) phases_[std::string(fact.phase)] += *fact.duration;
}

crdt::Bytes StatsFold::finish(const FactFold& facts, const Settings& settings) const {
  const StatusSet& statuses = settings.statuses;
  const Incident& incident = facts.incident();
  if (!incident.declared || !incident.mark.kind.empty()) return {};
  const std::int64_t declared = unix_seconds(incident.declared_at);
  Stats stats;
  auto& [incidents, follow_ups, acknowledge, resolve] =
      stats.severities
          .at(settings.most_severe(facts.severities().names(), incident.severity.value()))
          .parts;
  incidents.add();
  if (acknowledged_after_) acknowledge.add(static_cast<std::uint64_t>(*acknowledged_after_));
  if (incident.resolved()) {
    resolve.add(static_cast<std::uint64_t>(std::max<std::int64_t>(
        0, unix_seconds(incident.resolved_at) - unix_seconds(incident.started_at))));
  }
  for (const auto& [phase, seconds] : phases_) {
    stats.phases.at(phase).add(static_cast<std::uint64_t>(seconds));
  }
  if (!incident.lead.value().empty())
    std::get<0>(stats.people.at(incident.lead.value()).parts).add();
  for (const Task& task : facts.tasks().all()) {
    if (task.removed) continue;
    if (task.open(statuses) && incident.resolved()) follow_ups.add();
    for (const std::string& user : task.assignees()) {
      auto& [led, tasks, open] = stats.people.at(user).parts;
      tasks.add();
      if (task.open(statuses)) open.add();
    }
  }
  crdt::ByteWriter out;
  out.varint(static_cast<std::uint64_t>(declared)).varint(follow_ups.value);
  stats.severities.write(out);
  stats.phases.write(out);
  stats.people.write(out);
  return out.take();
}

bool Stats::add(crdt::BytesView summary, std::int64_t since) {
  crdt::ByteReader in(summary);
  const auto declared = static_cast<std::int64_t>(in.varint());
  const std::uint64_t follow_ups = in.varint();
  if (declared < since) {
    earlier_follow_ups += follow_ups;
    return !in.bad();
  }
  combine_next(in, severities);
  combine_next(in, phases);
  combine_next(in, people);
  return in.at_end();
}

Outcomes Stats::total() const {
  Outcomes all = severities.overflow().value_or(Outcomes{});
  for (const auto& [severity, outcomes] : severities.groups()) all.combine(outcomes);
  return all;
}

Table to_table(const Stats& stats) {
  Table table{{"severity", "incidents", "resolved", "median_acknowledge", "p90_acknowledge",
               "median_resolve", "p90_resolve", "open_follow_ups"}};
  for (const auto& [severity, outcomes] : stats.severities.groups()) {
    const auto& [incidents, follow_ups, acknowledge, resolve] = outcomes.parts;
    table.rows.push_back(
        {severity.empty() ? nlohmann::json() : nlohmann::json(severity), incidents.value,
         resolve.count(), number_or_null(acknowledge.percentile(50)),
         number_or_null(acknowledge.percentile(90)), number_or_null(resolve.percentile(50)),
         number_or_null(resolve.percentile(90)), follow_ups.value});
  }
  return table;
}

}  // namespace slack::incident
