// A Subject describes one replicated type under test: its operations, and what a reader must see
// after them. Random schedules (schedule.h) and the exhaustive search (small_scope.h) run on every
// subject.
//
// `operate` performs one event twice: on the real type through an Edit, and on the reference model.
// `check` compares the type's value with one that it derives independently from the operations.
// Every failure throws LawViolation.
#pragma once

#include <stdexcept>
#include <string>
#include <vector>

#include "crdt/document/document.h"
#include "crdt/document/edit.h"
#include "tests/support/crdt/reference_document.h"

namespace tests {

struct LawViolation : std::logic_error {
  using std::logic_error::logic_error;
};

inline void require(bool condition, const char* what) {
  if (!condition) throw LawViolation(what);
}

struct Subject {
  const char* name;
  unsigned choices;  // Number of distinct choices for `operate` in random schedules.
  // The exhaustive search uses `small_choices` consecutive choices, starting with this one.
  unsigned small_first;
  unsigned small_choices;
  // The exhaustive search starts after all replicas have seen one event of choice 0.
  bool prepared;
  void (*operate)(unsigned choice, crdt::Edit& edit, ReferenceEvent& event);
  void (*check)(const crdt::Document& document, const ReferenceDocument& reference, Seen seen);
};

extern const Subject kDocumentSubject;
extern const Subject kMvRegisterSubject;
extern const Subject kAddWinsSetSubject;
extern const Subject kRemoveWinsSetSubject;
extern const Subject kCounterSubject;
extern const Subject kIdempotencySubject;
extern const Subject kEntitySubject;

// Returns the replica id of an author. The ids sort differently from the authors.
[[nodiscard]] crdt::ReplicaId replica_id(int author);

[[nodiscard]] crdt::RequestId request_id(std::uint64_t request);

// Returns a request's time in microseconds. Requests are 20 minutes apart, so that a few of them
// span the one-hour lifetime of an idempotency marker.
[[nodiscard]] std::int64_t request_time(std::uint64_t request);
inline constexpr std::uint64_t kRequests = 12;

// Checks that the document has exactly the leaves that are live in `seen`, and that its version
// vector counts exactly the operations in `seen`. Equal vectors therefore imply equal states.
void check_leaves(const crdt::Document& document, const ReferenceDocument& reference, Seen seen,
                  int authors);

}  // namespace tests
