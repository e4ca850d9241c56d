#include "simulation/cluster/store_view.h"

#include <algorithm>

#include "crdt/base/byte_io.h"
#include "crdt/base/checksum.h"
#include "crdt/base/hash64.h"
#include "crdt/base/ksuid.h"
#include "crdt/codec/codec.h"
#include "crdt/repository/document_rows.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/state/records.h"
#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/domain/incident/vocabulary/status_set.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/field_write.h"
#include "slack/runtime/feature/timeline_key.h"

namespace simulation {
namespace {

// Keeps the hashes of a key and its value from cancelling out.
constexpr std::uint64_t kOdd = 0x9E3779B97F4A7C15;

void note_error(const crdt::Result<void>& done, StoreView& view) {
  if (!done && view.corruption.empty()) view.corruption = done.error().message;
}

void read_documents(crdt::Repository& repository, StoreView& view) {
  const auto read =
      repository.scan_documents([&](const std::string& key, const crdt::Document& document) {
        DocumentView& seen = view.documents[key];
        seen.version = document.version();
        // The fragment for an empty vector has every leaf.
        for (crdt::Leaf& leaf : document.fragment({}).fresh) {
          std::vector<crdt::Leaf>& siblings = seen.leaves[leaf.path];
          siblings.push_back(std::move(leaf));
        }
      });
  note_error(read, view);
}

void read_records(crdt::Repository& repository, StoreView& view) {
  const auto collect = [](std::map<crdt::Bytes, crdt::Bytes>& to) {
    return [&to](crdt::BytesView key, crdt::BytesView value) {
      to.emplace(key, value);
      return true;
    };
  };
  note_error(repository.scan_records(std::string(1, node::kTimelineKind), collect(view.timeline)),
             view);
  note_error(repository.scan_records(std::string(1, node::kRequestKind), collect(view.requests)),
             view);
}

// Returns the request of a timeline record. The key ends with a Ksuid, whose payload is the request
// id (node/state/records.h).
std::optional<crdt::RequestId> request_of(crdt::BytesView timeline_key) {
  const std::size_t tail = std::min(timeline_key.size(), crdt::kKsuidBytes);
  const auto ksuid = crdt::ksuid_from_bytes(timeline_key.substr(timeline_key.size() - tail));
  return ksuid ? std::optional(ksuid->payload) : std::nullopt;
}

crdt::Bytes records_end_of(char kind) {
  crdt::Bytes row = crdt::keyspace::record(crdt::Bytes(1, kind));
  ++row.back();
  return row;
}

// Whether some path of the document has siblings. It skips the rows of idempotency markers, which
// are the majority.
bool may_have_siblings(node::Store& store, const std::string& key) {
  const crdt::Bytes header = crdt::keyspace::document_header(key);
  bool found = false;
  store.begin().scan(header, crdt::keyspace::document_end(key),
                     [&](crdt::BytesView row, crdt::BytesView checksummed) {
                       if (row == header) return true;
                       const auto value = crdt::verify_checksum(checksummed);
                       if (!value) return true;
                       const auto group = crdt::decode_leaves(*value);
                       const auto of_one_path = [](const crdt::Leaf& a, const crdt::Leaf& b) {
                         return a.path == b.path;
                       };
                       found = group && std::adjacent_find(group->begin(), group->end(),
                                                           of_one_path) != group->end();
                       return !found;
                     });
  store.abort();
  return found;
}

}  // namespace

bool is_receipt(crdt::BytesView key) {
  using namespace slack::documents;
  static const std::string kWebhookReceipts = kWebhook.records();
  return key.starts_with(kWebhookReceipts) || key.starts_with(kPageReceipts) ||
         key.starts_with(kTicketReceipts);
}

std::string undeclared_document(const StoreView& view) {
  for (const auto& [key, document] : view.documents) {
    if (slack::documents::kind_of(key) == nullptr) return key;
  }
  return "";
}

StoreView view_of(node::Store& store) {
  StoreView view;
  crdt::Repository repository({}, node::origin_of);
  repository.use(store.begin());
  note_error(repository.open(), view);
  read_documents(repository, view);
  read_records(repository, view);
  view.digest = repository.digest();
  store.abort();
  return view;
}

Outline outline_of(node::Store& store) {
  Outline outline;
  crdt::Transaction& txn = store.begin();
  const auto records = [&](char kind, const auto& visit) {
    txn.scan(crdt::keyspace::record(crdt::Bytes(1, kind)), records_end_of(kind),
             [&](crdt::BytesView row, crdt::BytesView checksummed) {
               const auto value = crdt::verify_checksum(checksummed);
               if (value) visit(crdt::keyspace::tail_of(row), *value);
               return true;
             });
  };
  records(node::kTimelineKind, [&](crdt::BytesView key, crdt::BytesView value) {
    if (slack::incident::is_activity(value)) {
      outline.activities.emplace(key);
    } else if (const auto request = request_of(key)) {
      outline.timeline_requests.insert(*request);
    }
  });
  records(node::kRequestKind,
          [&](crdt::BytesView key, crdt::BytesView) { outline.requests.emplace(key); });
  txn.scan(crdt::keyspace::documents(), crdt::keyspace::documents_end(),
           [&](crdt::BytesView row, crdt::BytesView checksummed) {
             const std::string_view key = crdt::keyspace::document_of(row);
             if (outline.versions.contains(key)) return true;
             if (row != crdt::keyspace::document_header(key)) return true;
             const auto value = crdt::verify_checksum(checksummed);
             auto decoded = value ? crdt::decode_header(*value) : value.error();
             if (decoded) outline.versions.emplace(key, std::move(decoded->version));
             return true;
           });
  store.abort();
  return outline;
}

TimelineCounts StoreView::timeline_counts(std::string_view except) const {
  TimelineCounts counts;
  std::map<std::pair<crdt::RequestId, std::uint32_t>, std::size_t> by_incident;
  for (const auto& [key, value] : timeline) {
    if (slack::incident::is_activity(value) || is_receipt(key)) continue;
    if (!except.empty() && key.starts_with(except)) continue;
    const auto request = request_of(key);
    if (!request) continue;
    // Peers that disagree on a channel's current incident each apply a request to their own.
    const auto incident = slack::incident::ChannelId::from_key(slack::timeline_document(key));
    const std::size_t count = ++by_incident[{*request, incident ? incident->number() : 1}];
    counts[*request] = std::max(counts[*request], count);
  }
  return counts;
}

std::map<crdt::RequestId, std::vector<slack::incident::Detail>> StoreView::details() const {
  std::map<crdt::RequestId, std::vector<slack::incident::Detail>> all;
  for (const auto& [key, value] : requests) {
    crdt::ByteReader in(value);
    static_cast<void>(in.length_prefixed());  // The answer.
    auto detail = slack::incident::decode_detail(in.length_prefixed());
    if (detail) all[detail->request].push_back(std::move(*detail));
  }
  return all;
}

VisibleValues visible_values(node::Store& store) {
  VisibleValues shown;
  crdt::Repository repository;
  repository.use(store.begin());
  const auto read =
      repository.scan_documents([&](const std::string& key, const crdt::Document& document) {
        const auto add = [&](const slack::incident::Field& field) {
          if (field.shown != nullptr) shown[{key, field.shown->path}] = field.shown->dot;
        };
        const slack::incident::TaskList list = slack::incident::read_tasks(document);
        for (const slack::incident::Task& task : list.tasks) {
          add(task.text);
          add(task.status);
          for (const slack::incident::Assignee& person : task.people) add(person.field);
        }
      });
  store.abort();
  return read ? shown : VisibleValues{};
}

std::optional<std::uint64_t> rows_hash(node::Store& store) {
  std::optional<std::uint64_t> sum = 0;
  const auto add = [&](crdt::BytesView row, crdt::BytesView checksummed) {
    const auto value = crdt::verify_checksum(checksummed);
    if (!value) sum.reset();
    if (!value) return false;
    const bool document = row.starts_with(crdt::keyspace::documents());
    const bool header =
        document && row == crdt::keyspace::document_header(crdt::keyspace::document_of(row));
    // A header starts with a position in this store's log, which differs between stores.
    const std::size_t skipped = header ? std::min(value->size(), sizeof(std::uint64_t)) : 0;
    *sum += crdt::hash64(row) * kOdd ^ crdt::hash64(value->substr(skipped));
    return true;
  };
  crdt::Transaction& txn = store.begin();
  txn.scan(crdt::keyspace::documents(), crdt::keyspace::documents_end(), add);
  if (sum) txn.scan(crdt::keyspace::records(), crdt::keyspace::records_end(), add);
  store.abort();
  return sum;
}

std::map<crdt::Bytes, crdt::Bytes> rows_of(node::Store& store) {
  std::map<crdt::Bytes, crdt::Bytes> rows;
  store.begin().scan("\1", {}, [&](crdt::BytesView key, crdt::BytesView value) {
    rows.emplace_hint(rows.end(), key, value);
    return true;
  });
  store.abort();
  return rows;
}

bool holds_record(node::Store& store, crdt::BytesView record_key) {
  const bool found = store.begin().get(crdt::keyspace::record(record_key)).has_value();
  store.abort();
  return found;
}

std::size_t tasks_numbered(node::Store& store, const std::string& document_key,
                           std::uint32_t number) {
  crdt::Repository repository;
  repository.use(store.begin());
  std::size_t count = 0;
  const auto document = repository.document(document_key);
  if (document && *document != nullptr) {
    count = slack::incident::read_tasks(**document).find({number, 0}).size();
  }
  store.abort();
  return count;
}

std::set<crdt::Dot> conflicting_status_dots(node::Store& store, const std::string& document_key,
                                            const std::string& text, crdt::WallTime asked) {
  namespace incident = slack::incident;
  const auto command = incident::parse(text).front();
  const auto* update = std::get_if<incident::Update>(&command);
  if (update == nullptr || !update->status || !may_have_siblings(store, document_key)) return {};
  crdt::Repository repository;
  repository.use(store.begin());
  std::set<crdt::Dot> dots;
  bool later = false;
  const auto document = repository.document(document_key);
  if (document && *document != nullptr) {
    incident::TaskList tasks = incident::read_tasks(**document);
    const auto named = tasks.find(update->tasks.front());
    if (named.size() == 1 && named.front()->status.in_conflict()) {
      for (const crdt::Leaf& leaf : (*document)->at(incident::status_path(named.front()->id))) {
        dots.insert(leaf.dot);
        later = later || slack::second_of(leaf.timestamp) > asked.time_since_epoch();
      }
    }
  }
  store.abort();
  return later ? std::set<crdt::Dot>() : dots;
}

std::optional<crdt::StoreDigest> digest_of(node::Store& store) {
  crdt::Transaction& txn = store.begin();
  std::optional<crdt::StoreDigest> digest;
  const auto last = txn.last_key(crdt::keyspace::log(0), crdt::keyspace::log_end());
  if (!last) {
    digest = crdt::StoreDigest{};
  } else if (const auto row = crdt::verify_checksum(*txn.get(*last)); row) {
    const auto decoded = crdt::decode_log_row(*row);
    if (decoded) digest = decoded->digest;
  }
  store.abort();
  return digest;
}

std::string first_difference(const StoreView& left, const StoreView& right) {
  // Returns the first key at which two ordered maps differ, or null.
  const auto first = [](const auto& a, const auto& b, auto equal) -> const auto* {
    auto at = a.begin();
    auto other = b.begin();
    while (at != a.end() && other != b.end() && at->first == other->first && equal(*at, *other)) {
      ++at;
      ++other;
    }
    if (at == a.end()) return other == b.end() ? nullptr : &other->first;
    return other == b.end() || at->first <= other->first ? &at->first : &other->first;
  };
  const auto same = [](const auto& a, const auto& b) { return a.second == b.second; };
  if (const std::string* key = first(left.documents, right.documents, same)) {
    const auto a = left.documents.find(*key);
    const auto b = right.documents.find(*key);
    if (a == left.documents.end() || b == right.documents.end()) return *key;
    const auto* path = first(a->second.leaves, b->second.leaves, same);
    return *key + (path != nullptr ? " at " + std::string(*path) : ", in its context alone");
  }
  if (first(left.timeline, right.timeline, same)) return "an event of the timeline";
  return first(left.requests, right.requests, same) ? "a request record" : "";
}

}  // namespace simulation
