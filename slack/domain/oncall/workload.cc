#include "slack/domain/oncall/workload.h"

#include <algorithm>
#include <set>

#include "crdt/document/path.h"
#include "slack/base/text/calendar.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kCountedPagePath = "page";
constexpr std::string_view kStintsPath = "incident";
constexpr std::string_view kWorkloadLabelPath = "label";
constexpr std::string_view kMonthClosedPath = "closed";

// Returns "" if there is none, or the document is corrupt.
std::string workload_value(FeatureContext& context, const std::string& key, std::string_view path) {
  const auto value = context.inspect(key, [&](const crdt::Document& document) {
    const crdt::Leaf* leaf = document.winner(path);
    return leaf == nullptr ? std::string() : std::string(leaf->value);
  });
  return value ? *value : "";
}

void write_workload_once(FeatureContext& context, const std::string& key, const std::string& path,
                         const std::string& value) {
  context.update(key, context.cluster_time(), [&](crdt::Edit& edit) {
    if (edit.document().at(path).empty()) edit.write(path, value);
  });
}

}  // namespace

Month month_at(crdt::WallTime time) {
  using namespace std::chrono;
  const year_month_day day(sys_days(floor<days>(time.time_since_epoch())));
  return day.year() / day.month();
}

Interval times_of(Month month) {
  const auto start_of = [](Month one) {
    return crdt::WallTime(std::chrono::sys_days(one / 1).time_since_epoch());
  };
  return {start_of(month), start_of(month + std::chrono::months(1))};
}

std::string month_text(Month month) { return date_text(month / 1).substr(0, 7); }

std::string workload_key(Month month, std::string_view person) {
  return documents::kWorkload.key(crdt::concat(month_text(month), "/", person));
}

std::string_view person_in_workload_key(std::string_view key) {
  return key.substr(key.rfind('/') + 1);
}

std::vector<std::string> workload_keys(DocumentReader& store, Month month) {
  return store.document_keys(workload_key(month, ""), {}, SIZE_MAX);
}

Workload read_workload(const crdt::Document& document) {
  Workload load;
  crdt::for_each_below(document, kCountedPagePath, [&](const auto&, auto leaves, auto id) {
    // Both sides of a partition can have sent it.
    const auto first = std::ranges::min_element(
        leaves, {}, [](const crdt::Leaf& one) { return unpack<CountedPage>(one.value).at; });
    load.pages.emplace(id, unpack<CountedPage>(first->value));
  });
  crdt::for_each_below(document, kStintsPath, [&](const auto& path, auto, auto incident) {
    load.incidents[crdt::unescape_part(incident)] = unpack<Stints>(document.winner(path)->value);
  });
  if (const crdt::Leaf* label = document.winner(kWorkloadLabelPath))
    load.label = unpack<WorkloadLabel>(label->value);
  return load;
}

void count_page(FeatureContext& context, const std::string& person, std::uint64_t id,
                const CountedPage& page) {
  const std::string path = crdt::child_path(kCountedPagePath, crdt::to_hex(crdt::big_endian(id)));
  const Month month = month_at(page.at);
  if (workload_value(context, workload_key(month - std::chrono::months(1), person), path).empty())
    write_workload_once(context, workload_key(month, person), path, pack(page));
}

Stints stored_stints(FeatureContext& context, Month month, const std::string& person,
                     const std::string& incident) {
  return unpack<Stints>(workload_value(context, workload_key(month, person),
                                       crdt::child_path(kStintsPath, incident)));
}

void store_stints(FeatureContext& context, Month month, const std::string& person,
                  const std::string& incident, const Stints& stints) {
  const Interval times = times_of(month);
  const bool overlaps = std::ranges::any_of(stints, [&](const Stint& one) {
    return one.start < times.second && one.end.value_or(times.second) > times.first;
  });
  if (stored_stints(context, month, person, incident) == (overlaps ? stints : Stints())) return;
  context.update(workload_key(month, person), context.cluster_time(), [&](crdt::Edit& edit) {
    const std::string path = crdt::child_path(kStintsPath, incident);
    overlaps ? edit.write(path, pack(stints)) : edit.remove(path);
  });
}

void store_label(FeatureContext& context, Month month, const std::string& person,
                 const WorkloadLabel& label) {
  write_workload_once(context, workload_key(month, person), std::string(kWorkloadLabelPath),
                      pack(label));
}

bool is_closed(FeatureContext& context, Month month) {
  return !workload_value(context, documents::kWorkload.key(month_text(month)), kMonthClosedPath)
              .empty();
}

void mark_closed(FeatureContext& context, Month month) {
  write_workload_once(context, documents::kWorkload.key(month_text(month)),
                      std::string(kMonthClosedPath), "1");
}

void erase_workload(crdt::Edit& edit) {
  std::set<std::string> paths;
  for (const crdt::Leaf& leaf : edit.document().leaves()) paths.insert(leaf.path);
  for (const std::string& path : paths) edit.remove(path);
}

}  // namespace slack::oncall
