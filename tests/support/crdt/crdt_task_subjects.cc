// The subjects for requests and tasks: idempotency markers, and entities with an existence marker.
#include <algorithm>
#include <set>

#include "crdt/types/entity.h"
#include "crdt/types/idempotency.h"
#include "tests/support/crdt/crdt_subjects.h"

namespace tests {
namespace {

// --- Idempotency markers ---

constexpr std::int64_t kHourMicros = 3'600'000'000;

std::string marker_path_of(std::uint64_t request) {
  const crdt::RequestId id = request_id(request);
  char path[64];
  std::snprintf(path, sizeof path, "h/%016llx%016llx", static_cast<unsigned long long>(id.high),
                static_cast<unsigned long long>(id.low));
  return path;
}

std::vector<std::string> live_markers(const ReferenceEvent& event) {
  std::set<std::string> markers;
  for (const Operation* operation : event.document().live(event.before())) {
    if (operation->path.starts_with("h/")) markers.insert(operation->path);
  }
  return {markers.begin(), markers.end()};
}

void reference_sweep(ReferenceEvent& event, std::int64_t now) {
  std::vector<std::string> markers = live_markers(event);
  const std::string own = marker_path_of(event.request());
  std::rotate(markers.begin(), std::upper_bound(markers.begin(), markers.end(), own),
              markers.end());
  if (markers.size() > 8) markers.resize(8);
  for (const std::string& marker : markers) {
    const auto live = event.document().live_at(marker, event.before());
    // A request that several replicas handled keeps its markers.
    const bool old = live.size() == 1 && (*live.begin())->timestamp < now - kHourMicros;
    if (marker != own && old) event.remove(marker);
  }
}

// Choices: 0 writes the register "r", 1 also expires markers, and 2 only expires markers, at a time
// far in the future.
void idempotency_operate(unsigned choice, crdt::Edit& edit, ReferenceEvent& event) {
  const std::string marker = marker_path_of(event.request());
  if (choice < 2 && !crdt::is_handled(edit.document(), edit.origin().request)) {
    crdt::add_marker(edit);
    event.write_with_timestamp(marker, "", request_time(event.request()));
    const std::string value = "v" + std::to_string(event.request());
    edit.write("r", value);
    event.write("r", value);
  }
  if (choice == 0) return;
  const std::int64_t now = request_time(choice == 1 ? kRequests : 2 * kRequests);
  crdt::expire_markers(edit, crdt::LwwTimestamp{now});
  reference_sweep(event, now);
}

void idempotency_check(const crdt::Document& document, const ReferenceDocument& reference,
                       Seen seen) {
  for (std::uint64_t request = 1; request <= kRequests; ++request) {
    const bool marked = !reference.live_at(marker_path_of(request), seen).empty();
    require(crdt::is_handled(document, request_id(request)) == marked, "the marker of a request");
  }
}

// --- Entities with an existence marker ---

const std::vector<std::string> kFields = {"core", "status", "text"};

std::set<std::string> existing(const ReferenceDocument& reference, Seen seen) {
  std::set<std::string> ids;
  for (const Operation* operation : reference.live(seen)) {
    if (operation->path.ends_with("/core")) {
      ids.insert(operation->path.substr(2, operation->path.size() - 7));
    }
  }
  return ids;
}

void write_field(crdt::Edit& edit, ReferenceEvent& event, const std::string& id,
                 const std::string& field) {
  const std::string value = field + std::to_string(event.request());
  edit.write(crdt::field_path("t", id, field), value);
  event.write("t/" + id + "/" + field, value);
}

void purge(crdt::Edit& edit, ReferenceEvent& event, const std::string& id) {
  crdt::purge_entity(edit, "t", id);
  for (const std::string& field : kFields) {
    const std::string path = ("t/" + id + "/").append(field);
    if (!event.document().live_at(path, event.before()).empty()) event.remove(path);
  }
}

void sweep_orphans(crdt::Edit& edit, ReferenceEvent& event) {
  for (const std::string& path : crdt::orphans(edit.document(), "t")) edit.remove(path);
  const std::set<std::string> ids = existing(event.document(), event.before());
  std::set<std::string> paths;
  for (const Operation* operation : event.document().live(event.before())) {
    const std::string id = operation->path.substr(2, operation->path.rfind('/') - 2);
    if (!ids.contains(id)) paths.insert(operation->path);
  }
  for (const std::string& path : paths) event.remove(path);
}

// `choice / 4` selects the task. `choice % 4` selects the operation: 0 creates or restores the
// whole task, 1 edits it, 2 purges it, and 3 removes orphaned leaves.
void entity_operate(unsigned choice, crdt::Edit& edit, ReferenceEvent& event) {
  const std::string id = std::to_string(choice / 4);
  const bool exists = existing(event.document(), event.before()).contains(id);
  switch (choice % 4) {
    case 0:
      for (const std::string& field : kFields) write_field(edit, event, id, field);
      break;
    case 1:
      if (exists) write_field(edit, event, id, kFields[1 + event.request() % 2]);
      break;
    case 2:
      if (exists) purge(edit, event, id);
      break;
    default:
      sweep_orphans(edit, event);
  }
}

void entity_check(const crdt::Document& document, const ReferenceDocument& reference, Seen seen) {
  const std::set<std::string> wanted = existing(reference, seen);
  const std::vector<crdt::Bytes> ids = crdt::entities(document, "t");
  require(std::set<std::string>(ids.begin(), ids.end()) == wanted && ids.size() == wanted.size(),
          "entities are not those with a core leaf");
  for (const std::string& id : ids) {
    require(crdt::entity_exists(document, "t", id), "a listed entity does not exist");
    for (const std::string& field : kFields) {
      require(!document.at(crdt::field_path("t", id, field)).empty(), "half an entity is visible");
    }
  }
  for (const std::string& path : crdt::orphans(document, "t")) {
    require(!wanted.contains(path.substr(2, path.rfind('/') - 2)), "a visible leaf is no orphan");
  }
}

}  // namespace

const Subject kIdempotencySubject = {"handled_set",    3, 1, 2, false, idempotency_operate,
                                     idempotency_check};
const Subject kEntitySubject = {"core_leaf", 12, 1, 2, true, entity_operate, entity_check};

}  // namespace tests
