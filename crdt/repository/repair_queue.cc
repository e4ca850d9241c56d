#include "crdt/repository/repair_queue.h"

#include "crdt/repository/components/repository_state.h"

namespace crdt {

const CorruptDocuments& RepairQueue::documents() const { return state_.corruption.documents(); }

const CorruptRecords& RepairQueue::records() const { return state_.corruption.records(); }

const CorruptionCounts& RepairQueue::counts() const { return state_.corruption.counts(); }

std::size_t RepairQueue::unreadable_documents() const {
  return state_.corruption.unreadable_documents();
}

std::vector<CorruptionMessage> RepairQueue::take_messages() {
  return state_.corruption.take_messages();
}

void RepairQueue::receive_document(const std::string& key, const Bytes& peer,
                                   const std::set<Bytes>& peers, const Fragment* copy) {
  state_.repairer.receive_document(*state_.txn, key, peer, peers, copy);
}

void RepairQueue::ask_again(const std::string& key, const Bytes& peer) {
  state_.corruption.remove_answer(*state_.txn, key, peer);
}

void RepairQueue::receive_record_miss(const Bytes& key, const Bytes& peer,
                                      const std::set<Bytes>& peers) {
  state_.repairer.receive_record_miss(*state_.txn, key, peer, peers);
}

void RepairQueue::reconsider(const std::set<Bytes>& peers) {
  state_.repairer.reconsider(*state_.txn, peers);
}

}  // namespace crdt
