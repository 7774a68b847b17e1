//! Fills a table quickly by copying its rows, for tests that need a large database.

use super::world::{TestWorld, text};

/// Inserts `copies` copies of each row of a table.
///
/// `unique_columns` lists the columns that must stay unique, as SQL strings such as `'id', 'hash'`. In each copy, their
/// values get the suffix `x1`, `x2` and so on. The column `seq` is left to the database.
pub async fn copy_rows(world: &TestWorld, table: &str, unique_columns: &str, copies: usize) {
    // This query returns two SQL fragments: the column names, such as `id,status`, and the expressions for a copy's
    // values, such as `id||'x'||n.value,status`.
    let columns = format!(
        "SELECT group_concat(name), group_concat(CASE WHEN name IN ({unique_columns}) THEN name || '||''x''||n.value' ELSE name END) \
         FROM pragma_table_info(?1) WHERE name <> 'seq'"
    );
    // Statements must be `&'static str`, so the generated ones are leaked.
    let names = world.sql(columns.leak(), vec![table.into()]).await;
    let copy = format!(
        "WITH RECURSIVE n (value) AS (SELECT 1 WHERE ?1 > 0 UNION ALL SELECT value + 1 FROM n WHERE value < ?1) \
         INSERT INTO {table} ({}) SELECT {} FROM {table}, n",
        text(&names[0][0]),
        text(&names[0][1])
    );
    let copies = i64::try_from(copies).expect("few enough");
    world.sql(copy.leak(), vec![copies.into()]).await;
}
